package org.candour.deploy.jobs;

import java.time.Duration;

/** A job whose name and schedule are fixed when it is created. */
public abstract class PeriodicJob implements Job {
  private final String name;
  private final Duration interval;
  private final Duration initialDelay;

  protected PeriodicJob(String name, Duration interval) {
    this(name, interval, interval);
  }

  protected PeriodicJob(String name, Duration interval, Duration initialDelay) {
    this.name = name;
    this.interval = interval;
    this.initialDelay = initialDelay;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Duration interval() {
    return interval;
  }

  @Override
  public Duration initialDelay() {
    return initialDelay;
  }
}
