package org.candour.application.cases.family;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.candour.document.write.drawing.Drawing;
import org.candour.domain.criteria.Value;
import org.candour.domain.time.OnDate;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Kinship;
import org.candour.engine.family.Relationship;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("sampled")
class GenogramTest {
  private static final LocalDate TODAY = LocalDate.of(2027, 1, 22);

  private static GenogramLayout layout(Family family) {
    return new GenogramLayout(new GenogramPeople(family), tree(family));
  }

  private static FamilyTree tree(Family family) {
    return new GenogramPeople(family).trees(new Kinship(family)).get(0);
  }

  private static List<String> omitted(Family family) {
    return Genogram.of(family, TODAY).omissions().stream()
        .map(omission -> omission.member().id())
        .toList();
  }

  @Test
  void puts_generations_in_rows_with_a_mother_between_her_partners() {
    Family family = Families.hartwells();
    GenogramLayout layout = layout(family);

    assertThat(family.members().stream().map(member -> layout.row(member.id())))
        .containsExactly(2, 1, 1, 2, 1, 0, 0, 2);
    assertThat(Stream.of("relative-2", "relative-1", "relative-4").map(layout::column)).isSorted();
    assertThat(Stream.of("relative-3", "subject", "relative-7").map(layout::column)).isSorted();
    assertThat(omitted(family)).isEmpty();
  }

  @Test
  void labels_a_relative_who_has_no_name_or_date_of_birth() {
    assertThat(Genogram.of(Families.of("relationship=father"), TODAY).drawing().toSvg())
        .contains(">Name not known<", ">Father<");
  }

  @Test
  void lists_anyone_it_cannot_place() {
    Family family =
        Families.of(
            "name=No Link",
            "name=A Lodger;relationship=unrelated",
            "name=No Mother;relationship=maternal-grandmother",
            "name=Link Removed;relationship=son;related-to=relative-99",
            "name=Via Lodger;relationship=son;related-to=relative-2",
            "name=Placed;relationship=sister");

    assertThat(omitted(family))
        .containsExactly("relative-1", "relative-2", "relative-5", "relative-3", "relative-4");
  }

  @Test
  void draws_everyone_in_a_loop_and_reports_the_tie_that_it_leaves_out() {
    Family family =
        Families.of(
            "name=Ann;relationship=mother",
            "name=Bob;relationship=father;related-to=relative-1;second-relationship=son");

    assertThat(Genogram.of(family, TODAY).drawing().toSvg()).contains(">Ann<", ">Bob<");
    assertThat(omitted(family)).hasSize(1);
  }

  @Test
  void never_overlaps_or_loses_a_person_in_any_family_of_25() {
    Random random = new Random(1);
    int families = Boolean.getBoolean("candour.test.whole") ? 100 : 3;
    int mostDrawn = 0;
    for (int round = 0; round < families; round++) {
      String[] relatives = new String[25];
      for (int index = 0; index < relatives.length; index++) {
        relatives[index] =
            "name=Person"
                + index
                + link("", index, random)
                + (random.nextInt(3) == 0 ? link("second-", index, random) : "");
      }
      Family family = Families.of(relatives);
      String svg = Genogram.of(family, TODAY).drawing().toSvg();
      List<String> omitted = omitted(family);
      GenogramLayout layout = layout(family);
      List<String> drawn = tree(family).members();

      mostDrawn = Math.max(mostDrawn, drawn.size());
      assertThat(family.relatives())
          .hasSize(25)
          .allMatch(
              each -> svg.contains(">" + each.displayName() + "<") || omitted.contains(each.id()));
      for (String one : drawn) {
        assertThat(drawn)
            .filteredOn(other -> !other.equals(one) && layout.row(other) == layout.row(one))
            .allMatch(other -> Math.abs(layout.column(other) - layout.column(one)) > 0.999);
      }
    }
    assertThat(mostDrawn).isGreaterThan(10);
  }

  private static String link(String prefix, int earlier, Random random) {
    int to = random.nextInt(earlier + 1);
    return ";"
        + prefix
        + "relationship="
        + List.of(Relationship.values()).get(random.nextInt(Relationship.values().length)).id()
        + ";"
        + prefix
        + "related-to="
        + (to == 0 ? Family.SUBJECT : Family.relativeId(to));
  }

  @ParameterizedTest
  @CsvSource({
    "2027-01-21,1 day,1d",
    "2026-12-01,7 weeks,7w",
    "2026-01-23,11 months,11m",
    "2026-01-22,1,1"
  })
  void gives_the_age_of_a_baby_in_days_weeks_or_months(
      LocalDate born, String age, String inSymbol) {
    FamilyMember baby =
        new FamilyMember(
            "relative-1", Map.of(FamilyFields.BORN, new Value.Moment(new OnDate(born))));

    assertThat(baby.ageOn(TODAY)).contains(age);
    assertThat(baby.shortAgeOn(TODAY)).contains(inSymbol);
  }

  @Test
  void escapes_names() {
    assertThat(
            Genogram.of(Families.of("name=<b>\"A&B;relationship=mother"), TODAY).drawing().toSvg())
        .contains("&lt;b&gt;&quot;A&amp;B")
        .doesNotContain("<b>");
  }

  @Test
  void can_be_an_image_for_a_document() throws IOException {
    Drawing drawing = Genogram.of(Families.hartwells(), TODAY).drawing();

    assertThat(ImageIO.read(new ByteArrayInputStream(drawing.toPng())).getWidth())
        .isEqualTo(2 * drawing.width());
  }
}
