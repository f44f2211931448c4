package org.candour.config.form;

import java.util.Optional;

/** A draft's text, parsed for editing on first use. Validation alone does not need that. */
public final class LazyDraftText {
  private final String yaml;
  private boolean parsed;
  private Optional<EditablePolicy> parts = Optional.empty();

  LazyDraftText(String yaml) {
    this.yaml = yaml;
  }

  String yaml() {
    return yaml;
  }

  synchronized Optional<EditablePolicy> parts() {
    if (!parsed) {
      parts = EditablePolicy.of(yaml);
      parsed = true;
    }
    return parts;
  }
}
