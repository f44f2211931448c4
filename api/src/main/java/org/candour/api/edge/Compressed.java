package org.candour.api.edge;

import jakarta.ws.rs.NameBinding;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Its answers are compressed for whoever takes that. Never on what answers a secret, or repeats
 * words of the address: by the length of compressed answers the one can be guessed with the other.
 */
@NameBinding
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Compressed {}
