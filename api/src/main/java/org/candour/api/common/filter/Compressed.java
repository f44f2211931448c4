package org.candour.api.common.filter;

import jakarta.ws.rs.NameBinding;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Enables gzip for a resource's responses. Never use it where a response contains a secret or
 * echoes the URL, because compressed lengths can then reveal the secret (the BREACH attack).
 */
@NameBinding
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Compressed {}
