package safekit.core.config.xml;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import safekit.core.config.DurationUnit;

/**
 * Declares that a record component is an XML attribute. The component's type is the attribute's
 * type: {@code boolean}, {@code Boolean}, {@code int}, {@code Duration}, {@code String}, {@code
 * HostAddress} or a {@code Word} enum. Any other type needs {@link RecordReader#parse}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Setting {
    String name();

    /**
     * The default; for a duration, a number of {@link #unit}s. A boolean accepts yes and no if its
     * default is one of them, otherwise on and off. Without a default, a missing attribute is read
     * as empty, 0 or null, and is not written.
     */
    String byDefault() default "";

    /** For a string, an address or an enum: whether a missing attribute is an error. */
    boolean required() default false;

    /** The smallest number. 0 also allows a zero duration, or an empty required string. */
    int min() default 1;

    int max() default Integer.MAX_VALUE;

    /** The unit of a duration that is given as a bare number, and in safeconf.xml. */
    DurationUnit unit() default DurationUnit.SECOND;

    /** Whether a running module can apply a change. Implied inside a live {@link Child}. */
    boolean live() default false;

    /**
     * Leaves the default out of safeconf.xml, as for an attribute that the previous release's
     * module process does not know.
     */
    boolean omitDefault() default false;

    /** The child element that has the attribute, if the record's own element does not. */
    String in() default "";
}
