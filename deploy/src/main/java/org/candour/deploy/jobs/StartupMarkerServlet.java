package org.candour.deploy.jobs;

import jakarta.servlet.http.HttpServlet;

/**
 * A marker servlet that is initialised last, to signal that the application is ready for requests.
 */
public class StartupMarkerServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;
  private static volatile boolean started;

  /** Returns whether startup has finished. */
  public static boolean isStarted() {
    return started;
  }

  @Override
  public void init() {
    started = true;
  }
}
