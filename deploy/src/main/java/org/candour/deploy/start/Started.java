package org.candour.deploy.start;

import jakarta.servlet.http.HttpServlet;

/**
 * A marker servlet that is initialised last, to signal that the application is ready for requests.
 */
public class Started extends HttpServlet {
  private static final long serialVersionUID = 1L;
  private static volatile boolean there;

  /** Returns whether startup has finished. */
  public static boolean isThere() {
    return there;
  }

  @Override
  public void init() {
    there = true;
  }
}
