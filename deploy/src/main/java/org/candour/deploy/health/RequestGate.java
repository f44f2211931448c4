package org.candour.deploy.health;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.JMException;
import javax.management.ObjectName;
import org.candour.application.common.cdi.SingletonBean;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/** Counts running requests, and stops admitting new ones when the node is shutting down. */
@SingletonBean
public class RequestGate implements RequestGateMXBean {
  private final AtomicInteger running = new AtomicInteger();
  private volatile boolean ready = true;
  private volatile boolean open = true;

  void register(@Observes @Initialized(ApplicationScoped.class) Object application)
      throws JMException {
    ManagementFactory.getPlatformMBeanServer().registerMBean(this, new ObjectName(NAME));
  }

  @PreDestroy
  void unregister() {
    try {
      ManagementFactory.getPlatformMBeanServer().unregisterMBean(new ObjectName(NAME));
    } catch (JMException e) {
      throw new IllegalStateException(e);
    }
  }

  @Produces
  @Readiness
  HealthCheck readiness() {
    return () -> HealthCheckResponse.named("running").status(ready).build();
  }

  /** Returns whether a request may start. If so, {@link #leave} must follow. */
  public boolean enter() {
    running.incrementAndGet(); // first, so that a drain cannot miss a request that is admitted
    if (open) {
      return true;
    }
    leave();
    return false;
  }

  public void leave() {
    running.decrementAndGet();
  }

  @Override
  public void failReadiness() {
    ready = false;
  }

  @Override
  public void refuseRequests() {
    open = false;
  }

  @Override
  public int getRunningRequests() {
    return running.get();
  }
}
