package org.candour.config.review;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.candour.config.UploadContext;
import org.candour.config.edit.YamlEdits;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.ParsedDraft;
import org.candour.config.form.PolicySectionRemoval;
import org.candour.config.tree.PolicyPath;

/** Builds drafts for tests by editing a policy's text. */
final class Drafts {
  private Drafts() {}

  static String put(String text, String path, Object value) {
    return YamlEdits.set(text, PolicyPath.of(path), value);
  }

  static String remove(String text, String path) {
    return PolicySectionRemoval.of(editable(text), path).text();
  }

  static EditablePolicy editable(String text) {
    return EditablePolicy.of(text).orElseThrow();
  }

  static ParsedDraft parsed(String text) {
    ParsedDraft parsed = ParsedDraft.of(text, UploadContext.unknown());
    assertThat(parsed.frameworkErrors()).extracting(FrameworkError::describe).isEmpty();
    return parsed;
  }

  static DraftComparison compare(String base, String draft) {
    return DraftComparison.of(parsed(base), parsed(draft)).orElseThrow();
  }

  static List<String> lines(DraftComparison comparison) {
    return comparison.lines(Optional.empty()).stream().map(ChangeLine::text).toList();
  }
}
