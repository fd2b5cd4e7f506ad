package safekit.core.config.xml;

import java.time.Duration;
import java.util.List;
import safekit.core.config.HostAddress;
import safekit.core.config.Word;

/** Makes an element from a record, with its defaults: the reverse of {@link RecordReader}. */
public final class RecordWriter {
    private RecordWriter() {}

    /** Adds the attributes and children that the record declares to this element. */
    public static void write(Object record, XmlBuilder xml) {
        for (Declaration declared : Declaration.of(record.getClass())) {
            Object value = declared.valueIn(record);
            if (value == null) {
                continue;
            }
            if (declared.setting() != null) {
                attribute(declared.setting(), value, xml);
            } else if (declared.child() != null) {
                children(
                        declared.child(), value instanceof List<?> all ? all : List.of(value), xml);
            } else if (declared.isGroup()) {
                write(value, xml);
            }
        }
        if (record instanceof CustomXml custom) {
            custom.customize(xml);
        }
    }

    private static void attribute(Setting setting, Object value, XmlBuilder xml) {
        String text = text(setting, value);
        String suffix = value instanceof Duration ? setting.unit().symbol() : "";
        boolean omitted =
                setting.byDefault().isEmpty()
                        ? text.equals(value instanceof Number ? "0" : "")
                        : setting.omitDefault() && text.equals(setting.byDefault() + suffix);
        if (setting.required() || !omitted) {
            (setting.in().isEmpty() ? xml : xml.section(setting.in())).set(setting.name(), text);
        }
    }

    private static void children(Child child, List<?> items, XmlBuilder xml) {
        if (items.isEmpty() && !child.keepEmpty()) {
            return;
        }
        XmlBuilder parent = child.in().isEmpty() ? xml : xml.addWrapper(child.in());
        for (Object item : items) {
            if (item instanceof String text) {
                parent.add(child.name(), Source.NOWHERE).set(child.attribute(), text);
            } else {
                Child own = item.getClass().getAnnotation(Child.class);
                write(item, parent.add(own == null ? child.name() : own.name(), source(item)));
            }
        }
    }

    /** A record that keeps its source has it as its last component. */
    private static Source source(Object record) {
        Object last = Declaration.of(record.getClass()).getLast().valueIn(record);
        return last instanceof Source source ? source : Source.NOWHERE;
    }

    static String text(Setting setting, Object value) {
        return switch (value) {
            case Boolean on when List.of("yes", "no").contains(setting.byDefault()) ->
                    on ? "yes" : "no";
            case Boolean on -> on ? "on" : "off";
            case Duration duration -> setting.unit().format(duration);
            case Word word -> word.word();
            case HostAddress address -> address.host();
            case List<?> all -> String.join(", ", all.stream().map(Object::toString).toList());
            default -> value.toString();
        };
    }
}
