package org.candour.application.cases.family;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.document.write.drawing.Drawing;
import org.candour.domain.criteria.Value;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.junit.jupiter.api.Test;

class SubjectsGenogramTest {
  private static final List<String> TWINS =
      List.of(
          "*Mila;born=2026-03-01;sex=female",
          "*Noah;born=2026-03-01;sex=male;died-on=2026-12-12",
          "Ana;household=yes;relationship=mother;related-to=@Mila;second-relationship=mother;second-related-to=@Noah",
          "Ben;relationship=maternal-half-sibling;related-to=@Noah",
          "Vera;relationship=maternal-grandmother;related-to=@Ben");
  private static final List<String> RESIDENTS =
      List.of(
          "*Elsie;sex=female",
          "*Walter;sex=male",
          "*Nirmala;sex=female",
          "Peter;relationship=son;related-to=@Walter");

  /** Enters people in this order. A star marks a subject, and {@code @Name} stands for an id. */
  private static Drawing draw(List<String> people, boolean firstErased) {
    Map<String, String> ids = new LinkedHashMap<>();
    people.forEach(
        person ->
            ids.put(
                person.replaceAll("\\*|;.*", ""),
                ids.isEmpty() ? Family.SUBJECT : Family.relativeId(ids.size())));
    List<FamilyMember> members = new ArrayList<>();
    Map<String, Map<String, Value>> further = new HashMap<>();
    for (String person : people) {
      String id = List.copyOf(ids.values()).get(members.size());
      if (person.startsWith("*") && !members.isEmpty()) {
        further.put(id, Map.of());
      }
      String details =
          Pattern.compile("@(\\w+)")
              .matcher(person.replace("*", ""))
              .replaceAll(name -> ids.get(name.group(1)));
      members.add(new FamilyMember(id, Families.details("name=" + details)));
    }
    Genogram genogram =
        Genogram.of(
            new Family(members.get(0), members.subList(1, members.size()), further, firstErased),
            LocalDate.of(2027, 1, 22));
    assertThat(genogram.omissions()).isEmpty();

    return genogram.drawing();
  }

  @Test
  void draws_twins_in_one_family() {
    assertThat(draw(TWINS, false).description())
        .startsWith("Genogram of Mila and Noah: Ana (mother), Ben (Noah’s maternal half-sibling)");
  }

  @Test
  void draws_unrelated_subjects_each_with_their_own_relatives() {
    assertThat(draw(RESIDENTS, false).description())
        .isEqualTo("Genogram of Elsie. Genogram of Nirmala. Genogram of Walter: Peter (son).");
  }

  @Test
  void is_the_same_in_any_order_of_entry() {
    List<String> people = new ArrayList<>(TWINS);
    people.addAll(RESIDENTS);
    Drawing expected = draw(people, false);
    Random random = new Random(1);
    for (int round = 0; round < 20; round++) {
      Collections.shuffle(people, random);
      people.sort(Comparator.comparing(person -> !person.startsWith("*")));
      assertThat(draw(people, false)).isEqualTo(expected);
    }
  }

  @Test
  void wraps_twelve_families_to_fit_a_page() {
    Drawing drawing =
        draw(
            IntStream.range(0, 12)
                .boxed()
                .flatMap(
                    n ->
                        Stream.of(
                            "*Resident" + n,
                            "Son" + n + ";relationship=son;related-to=@Resident" + n))
                .toList(),
            false);

    assertThat(drawing.shapes())
        .filteredOn(shape -> shape instanceof Drawing.Label label && label.text().equals("Son"))
        .hasSize(12)
        .doesNotHaveDuplicates();
    assertThat(drawing.width()).isLessThan(750);
    assertThat(drawing.height()).isLessThan(1_000);
  }

  @Test
  void keeps_a_blank_place_for_an_erased_subject_only_to_join_others() {
    assertThat(draw(RESIDENTS, true).toSvg()).doesNotContain("Elsie", "erased");
    assertThat(
            draw(
                    List.of(
                        "*Mila;sex=female",
                        "*Noah;relationship=brother;related-to=@Mila",
                        "Ana;relationship=mother;related-to=@Mila"),
                    true)
                .toSvg())
        .contains(">Noah<", ">Ana<", ">Details erased<")
        .doesNotContain("Mila");
  }
}
