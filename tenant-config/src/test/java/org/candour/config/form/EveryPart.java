package org.candour.config.form;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.candour.config.Catalogue;
import org.candour.tenancy.PartnershipId;

/** Test fixture: the bundled frameworks as editable policies. */
public final class EveryPart {
  private EveryPart() {}

  static Stream<Manuscript> frameworks() {
    List<PartnershipId> all = new ArrayList<>(Catalogue.partnerships());
    all.add(Catalogue.example());
    return all.stream().map(EveryPart::of);
  }

  static Manuscript of(PartnershipId id) {
    return Manuscript.of(new String(Catalogue.text(id), StandardCharsets.UTF_8)).orElseThrow();
  }

  public static Manuscript of(String id) {
    return of(new PartnershipId(id));
  }
}
