SwaggerUIBundle({
  url: "/api/v1.0/openapi.json",
  dom_id: "#api",
  deepLinking: true,
  docExpansion: "list",
  showExtensions: true,
  // The default sends the document's address to a validator on the Internet.
  validatorUrl: null,
});
