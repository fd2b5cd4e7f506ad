package safekit.core.config.xml;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Declares that a record component is an optional child element, or a list of them. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.TYPE})
public @interface Child {
    /** Empty for a sealed interface whose records each declare their name with this annotation. */
    String name() default "";

    /** An element that encloses the list. */
    String in() default "";

    /** Whether the enclosing element is written even if the list is empty. */
    boolean keepEmpty() default false;

    /** For a list of strings: the attribute that holds each string. */
    String attribute() default "";

    /** Whether a running module can apply any change of or inside this element. */
    boolean live() default false;
}
