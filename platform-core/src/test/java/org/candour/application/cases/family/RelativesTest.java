package org.candour.application.cases.family;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.journal.FamilyEvent;
import org.candour.engine.family.Family;
import org.candour.engine.family.Relatives;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Whose relative a person is")
class RelativesTest {
  /** Returns Evie Hartwell with these people, of whom the first so many are subjects too. */
  private static Family family(int further, String... people) {
    Family family = Families.of(people);
    for (int number = 1; number <= further; number++) {
      family = family.after(new FamilyEvent.SubjectRecorded(Family.relativeId(number), Map.of()));
    }
    return family;
  }

  private static List<String> described(Family family) {
    return family.nonSubjects().stream().map(family::relationshipOf).toList();
  }

  private static List<Boolean> asked(Family family) {
    return family.nonSubjects().stream().map(new Relatives(family)::needsAsking).toList();
  }

  @Test
  void half_siblings_share_only_one_side_of_the_family() {
    assertThat(
            described(
                family(
                    1,
                    "name=Sam Reed;relationship=maternal-half-sibling",
                    "relationship=mother;related-to=subject",
                    "relationship=father;related-to=subject",
                    "relationship=partner;related-to=relative-3")))
        .containsExactly("Mother", "Father of Evie Hartwell", "Father’s partner of Evie Hartwell");
  }

  @Test
  void gives_no_name_to_a_tie_that_no_one_described() {
    Family family =
        family(
            1,
            "name=Sam Reed",
            "relationship=mother;related-to=subject;second-relationship=mother;second-related-to=relative-1");
    Relatives relatives = new Relatives(family);

    assertThat(relatives.tiesOf(family.subject())).isEmpty();
    assertThat(relatives.of(family.subject()))
        .map(Relatives.Relative::relationship)
        .containsExactly("relationship not recorded", "mother");
    assertThat(Relatives.namingEveryTie(family).tiesOf(family.subject()))
        .as("as signed earlier")
        .contains("other relative of Sam Reed");
    assertThat(relatives.subjectsOf(family.subject())).as("still one family").hasSize(1);
    assertThat(
            described(
                family(
                    1,
                    "name=Ann Reed;relationship=mother",
                    "relationship=son;related-to=relative-1")))
        .containsExactly("Son of Ann Reed");

    Family grandmother = family(1, "name=Ann Reed;relationship=maternal-grandmother");
    assertThat(new Relatives(grandmother).tiesOf(grandmother.subject())).isEmpty();
    Family cousins = family(1, "name=Sam Reed;relationship=other-relative");
    assertThat(new Relatives(cousins).tiesOf(cousins.subject()))
        .contains("other relative of Sam Reed");
  }

  @Test
  void siblings_keep_their_own_fathers() {
    assertThat(
            described(
                family(
                    1,
                    "name=Sam Reed;relationship=brother",
                    "relationship=father;related-to=subject",
                    "relationship=father;related-to=relative-1")))
        .containsExactly("Father of Evie Hartwell", "Father of Sam Reed");
  }

  @Test
  void a_relative_of_two_subjects_does_not_join_their_families() {
    Family family =
        family(
            2,
            "name=Walter Finch;relationship=unrelated;related-to=subject",
            "name=Nirmala Rao",
            "relationship=son;related-to=relative-1;second-relationship=spouse;second-related-to=relative-2");

    assertThat(described(family))
        .containsExactly("Son of Walter Finch; spouse or civil partner of Nirmala Rao");
    assertThat(family.subjects()).flatMap(new Relatives(family)::subjectsOf).isEmpty();
  }

  @Test
  void is_asked_if_the_record_names_nobody_or_someone_who_is_no_longer_a_subject() {
    Family family =
        family(
            1,
            "name=Walter Finch",
            "relationship=son",
            "relationship=son;related-to=subject",
            "relationship=son;related-to=relative-1");

    assertThat(asked(family)).containsExactly(true, false, false);
    assertThat(
            asked(new Family(family.subject(), family.relatives(), family.furtherSubjects(), true)))
        .as("the first subject erased")
        .containsExactly(true, true, false);
    assertThat(asked(family.after(new FamilyEvent.RelativeRemoved("relative-1"))))
        .containsExactly(false, false, true);
  }

  @Test
  void tells_apart_two_of_twelve_residents_who_have_one_name() {
    Stream<String> residents =
        IntStream.range(0, 11)
            .mapToObj(
                index ->
                    "name=Ann "
                        + (index < 2 ? "Abbot" : "Young" + index)
                        + ";born="
                        + (1930 + index));
    Family family =
        family(
            11,
            Stream.concat(residents, Stream.of("relationship=son;related-to=relative-2"))
                .toArray(String[]::new));
    List<SubjectView> subjects = SubjectView.all(family, Facts.none());

    assertThat(described(family)).containsExactly("Son of Ann Abbot (born 1931)");
    assertThat(subjects)
        .map(SubjectView::name)
        .startsWith("Ann Abbot (born 1930)", "Ann Abbot (born 1931)", "Evie Hartwell");
    assertThat(SubjectView.heading(subjects, LocalDate.of(2026, 3, 2))).isEqualTo("12 people");
    assertThat(SubjectView.heading(subjects.subList(3, 12), LocalDate.of(2026, 3, 2)))
        .isEqualTo("9 adults");
  }
}
