package org.candour.deploy.benchmark;

/**
 * One kind of request to one build, which {@link RequestBenchmark} sends in turns of a few seconds.
 */
interface Workload {
  /**
   * Takes one turn.
   *
   * @param connections how many requests may be in flight at once
   */
  MeasuredBuild.Sample turn(int connections) throws Exception;

  /** One connection leaves a processor free for the JIT compiler. */
  default void warmUp() throws Exception {
    turn(1);
  }

  @FunctionalInterface
  interface Factory {
    Workload on(MeasuredBuild build) throws Exception;
  }
}
