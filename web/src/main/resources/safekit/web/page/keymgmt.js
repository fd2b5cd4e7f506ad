"use strict";

const element = (id) => document.getElementById(id);

/** Returns the result of a request, after waiting for its job if it has one. */
async function request(method, ...segments) {
  const path = ["/api/v1.0/apikey", ...segments.map(encodeURIComponent)].join("/");
  const response = await fetch(method === "GET" ? path : path + "?wait=30", { method });
  const body = await response.json();
  if (!response.ok) {
    throw new Error([body.detail, body.cause, body.correction].filter(Boolean).join(": "));
  }
  if (response.status === 202) {
    throw new Error(`the action is still running as job ${body.job.id}`);
  }
  return body.job ? body.result : body;
}

/** Runs an action, shows the message that it returns, and reloads the list. */
async function run(action) {
  try {
    const message = await action();
    element("message").textContent = message;
    element("keys").replaceChildren(...(await request("GET")).keys.map(row));
  } catch (error) {
    element("message").textContent = "Error: " + error.message;
  }
}

function button(label, action) {
  const result = document.createElement("button");
  result.textContent = label;
  result.addEventListener("click", () => run(action));
  return result;
}

function row(key) {
  const result = document.createElement("tr");
  result.insertCell().textContent = key.name;
  result.insertCell().textContent = key.role;
  result.insertCell().append(
    button("Copy to all nodes", async () => {
      await request("POST", "push", key.name);
      return `The key ${key.name} was sent to the other nodes.`;
    }),
    button("Delete", async () => {
      if (!confirm(`Delete the key ${key.name}? Programs that use it lose their access.`)) {
        return "";
      }
      await request("DELETE", key.name);
      return `The key ${key.name} was deleted.`;
    }),
  );
  return result;
}

element("create").addEventListener("submit", (event) => {
  event.preventDefault();
  run(async () => {
    const key = await request("POST", element("role").value, element("name").value);
    return `Copy this token now, because it cannot be shown again: ${key.token}`;
  });
});

run(async () => "");
