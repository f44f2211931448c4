package org.candour.web.common;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks an endpoint that accepts a form with a file upload. Other endpoints reject one. */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface AcceptsFileUpload {
  /**
   * The size limit of files that accompany an ordinary form, whose answers are then kept as a draft
   * or sent again like any others. Without it, the files have the endpoint's {@code MaxBodySize}.
   */
  int besideAnswers() default 0;
}
