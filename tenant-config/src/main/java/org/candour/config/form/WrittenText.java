package org.candour.config.form;

import java.util.Optional;

/** A draft's text, parsed for editing on first use. Validation alone does not need that. */
public final class WrittenText {
  private final String yaml;
  private boolean apart;
  private Optional<Manuscript> parts = Optional.empty();

  WrittenText(String yaml) {
    this.yaml = yaml;
  }

  synchronized Optional<Manuscript> parts() {
    if (!apart) {
      parts = Manuscript.of(yaml);
      apart = true;
    }
    return parts;
  }
}
