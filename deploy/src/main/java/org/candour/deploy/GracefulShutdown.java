package org.candour.deploy;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.logging.Logger;
import javax.management.JMX;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import org.candour.deploy.health.RequestGateMXBean;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * Lets running requests finish before the server stops. The application has its own class loader,
 * so it is reached through JMX.
 *
 * @param delay how long to keep serving while readiness fails, so that a load balancer notices
 * @param timeout how long to wait for running requests after that
 */
record GracefulShutdown(Duration delay, Duration timeout) implements AutoCloseable {
  private static final Logger LOG = Logger.getLogger(GracefulShutdown.class.getName());
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  static GracefulShutdown fromSettings(LauncherSettings settings) throws StartupException {
    return new GracefulShutdown(
        Duration.ofSeconds(settings.number("candour.shutdown.delay", 0, 0, 600)),
        Duration.ofSeconds(settings.number("candour.shutdown.timeout", 30, 0, 3600)));
  }

  @Override
  public void close() throws MalformedObjectNameException {
    RequestGateMXBean gate =
        JMX.newMXBeanProxy(
            ManagementFactory.getPlatformMBeanServer(),
            new ObjectName(RequestGateMXBean.NAME),
            RequestGateMXBean.class);
    try {
      drain(gate);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  void drain(RequestGateMXBean gate) throws InterruptedException {
    LOG.info("Stopping: readiness now fails");
    gate.failReadiness();
    Thread.sleep(delay.toMillis());
    gate.refuseRequests();
    long deadline = System.nanoTime() + timeout.toNanos();
    while (gate.getRunningRequests() > 0 && System.nanoTime() - deadline < 0) {
      Thread.sleep(POLL_INTERVAL.toMillis());
    }
    int running = gate.getRunningRequests();
    if (running == 0) {
      Thread.sleep(
          POLL_INTERVAL.toMillis()); // the last response is written after its filters return
      LOG.info("Stopping: all requests have finished");
    } else {
      LOG.warning(
          "Stopping: " + running + " requests did not finish within candour.shutdown.timeout");
    }
  }
}
