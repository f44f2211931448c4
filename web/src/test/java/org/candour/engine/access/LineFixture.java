package org.candour.engine.access;

import java.util.Optional;
import org.candour.engine.access.PaperSource.Line;

/** Creates {@link Line} values for tests, with defaults for the other components. */
public final class LineFixture {
  private LineFixture() {}

  /** Creates a line whose text is the complete answer. */
  public static Line of(String label, String text) {
    return new Line(label, text, Optional.empty());
  }
}
