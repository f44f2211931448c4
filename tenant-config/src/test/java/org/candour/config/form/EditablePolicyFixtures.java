package org.candour.config.form;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.config.BundledFrameworks;
import org.candour.config.Sample;
import org.candour.domain.tenancy.PartnershipId;

/** Test fixture: the bundled frameworks as editable policies. */
public final class EditablePolicyFixtures {
  private EditablePolicyFixtures() {}

  /** Returns the fictional framework and a {@link Sample} of the others. */
  static Stream<EditablePolicy> frameworks() {
    List<PartnershipId> all = new ArrayList<>(Sample.partnerships());
    all.add(BundledFrameworks.example());
    return all.stream().map(EditablePolicyFixtures::of);
  }

  static EditablePolicy of(PartnershipId id) {
    return EditablePolicy.of(new String(BundledFrameworks.text(id), StandardCharsets.UTF_8))
        .orElseThrow();
  }

  public static EditablePolicy of(String id) {
    return of(new PartnershipId(id));
  }
}
