package org.candour.http;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an endpoint whose memory or CPU use grows with the size of a case, so that it runs inside
 * the {@link Bulkhead}. An endpoint with a {@linkplain RateLimit#isHeavy heavy pace} needs no mark.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Heavy {}
