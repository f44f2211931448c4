package org.candour.application.cases.family;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.time.OnDate;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;

/** Builds families for tests. */
public final class Families {
  private Families() {}

  /** Parses details such as {@code name=Sam Reed;born=2019-03-04;household=yes}. */
  public static Map<String, Value> details(String text) {
    Map<String, Value> details = new HashMap<>();
    for (String detail : text.split(";", -1)) {
      String[] parts = detail.split("=", 2);
      FieldKind kind =
          FamilyFields.ofRelative(List.of()).stream()
              .filter(field -> field.id().equals(parts[0]))
              .findFirst()
              .orElseThrow()
              .kind();
      details.put(
          parts[0],
          kind.read(parts[1])
              .or(() -> Value.Partly.parse(parts[1]))
              .orElseGet(() -> new Value.Moment(new OnDate(LocalDate.parse(parts[1])))));
    }
    return details;
  }

  /** Returns Evie Hartwell with these relatives, whose ids are numbered from 1. */
  static Family of(String... relatives) {
    return new Family(
        new FamilyMember(Family.SUBJECT, details("name=Evie Hartwell;born=2024-05-14;sex=female")),
        IntStream.range(0, relatives.length)
            .mapToObj(
                index -> new FamilyMember(Family.relativeId(index + 1L), details(relatives[index])))
            .toList());
  }

  static Family hartwells() {
    return of(
        "name=Leanne Hartwell;relationship=mother;born=1999-06-02;household=yes",
        "name=Daniel Price;relationship=father;born=1996-03-17;second-relationship=former-partner;second-related-to=relative-1",
        "name=Oscar Hartwell;relationship=brother;born=2019-09-03;household=yes",
        "name=Ryan Cole;relationship=mothers-partner;sex=male;born=1997;household=yes",
        "name=Susan Hartwell;relationship=maternal-grandmother;born=1972-02-02",
        "name=Alan Hartwell;relationship=father;related-to=relative-1;died-on=2021",
        "status=unborn;born=2027-04;relationship=maternal-half-sibling;second-relationship=child;second-related-to=relative-4;household=yes");
  }
}
