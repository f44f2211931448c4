package org.candour.config.form;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.candour.config.BundledFrameworks;
import org.candour.config.Sample;
import org.candour.domain.tenancy.PartnershipId;

/** Test fixture: the bundled frameworks as editable policies. */
public final class EditablePolicyFixtures {
  private EditablePolicyFixtures() {}

  /** Returns the fictional framework and, in the whole suite, the others. */
  static Stream<EditablePolicy> frameworks() {
    return Stream.concat(
            Stream.of(BundledFrameworks.example()), BundledFrameworks.partnerships().stream())
        .limit(Sample.size(1, Integer.MAX_VALUE))
        .map(EditablePolicyFixtures::of);
  }

  static EditablePolicy of(PartnershipId id) {
    return EditablePolicy.of(new String(BundledFrameworks.text(id), StandardCharsets.UTF_8))
        .orElseThrow();
  }

  public static EditablePolicy of(String id) {
    return of(new PartnershipId(id));
  }
}
