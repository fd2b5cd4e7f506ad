package safekit.node.admin.platform.operation;

import java.io.IOException;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.jr.ob.JSON;

/**
 * Converts between records and their JSON form, which is always one line. The name of a component
 * must not begin with "is" or "get": the library mistakes it for a getter and loses the member.
 */
public final class Json {
    private static final JSON MAPPER =
            JSON.builder()
                    .enable(JSON.Feature.WRITE_RECORD_FIELDS_IN_DECLARATION_ORDER)
                    .disable(JSON.Feature.USE_IS_GETTERS)
                    .build();

    private Json() {}

    public static String write(Object value) {
        return MAPPER.asString(value);
    }

    /** Members that the record does not have are ignored: a newer version may have sent them. */
    public static <T extends Record> T read(Class<T> type, String json) throws IOException {
        try {
            return MAPPER.beanFrom(type, json);
        } catch (JacksonException e) {
            throw new IOException("invalid JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** Reads an object of any shape. */
    public static Map<String, Object> readObject(String json) throws IOException {
        if (!json.startsWith("{")) {
            throw new IOException("not a JSON object");
        }
        try {
            return MAPPER.mapFrom(json);
        } catch (JacksonException e) {
            throw new IOException("invalid JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** The members of a record's JSON form. */
    public static Map<String, Object> members(Record value) throws IOException {
        return readObject(write(value));
    }
}
