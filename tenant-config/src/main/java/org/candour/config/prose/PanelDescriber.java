package org.candour.config.prose;

import org.candour.domain.body.Body;
import org.candour.domain.framework.Framework;

/** Describes a panel's settings outside its chapter. */
public final class PanelDescriber {
  private PanelDescriber() {}

  /** Says who chairs, on one line. */
  public static String chair(Framework framework, Body body) {
    return body.chair()
        .describe(framework.register(), new FrameworkDisplayNames(framework).facts())
        .line();
  }
}
