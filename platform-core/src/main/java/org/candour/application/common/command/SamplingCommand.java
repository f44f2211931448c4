package org.candour.application.common.command;

import org.candour.domain.storage.Stored;
import org.candour.engine.scrutiny.SamplingFrame;

/** A command on audit samples of cases. */
public sealed interface SamplingCommand extends Command {
  /** Asks for a seed that no one chose. A repeated request is then still the same request. */
  String RANDOM_SEED = "";

  /**
   * Draws a sample of cases for an audit.
   *
   * @param frame the cases to draw from
   * @param size the sample size
   * @param seed the seed that determines the selection
   */
  @Stored("DrawSample")
  @CommandLabel("Choose an audit sample")
  record DrawSample(SamplingFrame frame, int size, String seed) implements SamplingCommand {}
}
