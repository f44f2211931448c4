package org.candour.deploy.launch;

/** Tells a test whether to try every variant or a fixed sample. */
public final class TestScope {
  /** True in {@code deploy/test whole}. */
  public static final boolean WHOLE = Boolean.getBoolean("candour.test.whole");

  private TestScope() {}
}
