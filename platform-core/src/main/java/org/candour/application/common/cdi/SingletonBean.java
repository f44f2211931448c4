package org.candour.application.common.cdi;

import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Singleton;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A CDI bean with one instance and no client proxy, so its {@code @Inject} constructor can be its
 * only one. {@link Singleton} alone is not enough, because it is not a bean-defining annotation.
 *
 * <p>Without a proxy, the bean is created when it is first injected rather than first called, and
 * such beans cannot inject each other in a cycle.
 */
@Stereotype
@Singleton
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface SingletonBean {}
