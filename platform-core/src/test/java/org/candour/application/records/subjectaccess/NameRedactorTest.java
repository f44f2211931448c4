package org.candour.application.records.subjectaccess;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.candour.document.write.drawing.Drawing;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Redaction")
class NameRedactorTest {
  private static final PersonQuery REQUESTER =
      new PersonQuery(List.of("Zoë O’Brien"), Optional.empty());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Siân Reed      | SIAN REED rang.                | [redacted] rang.
          Sian Reed      | Sia\u0302n rang Mrs Reed.      | [redacted] rang Mrs [redacted].
          Łukasz Møller  | lukasz moller                  | [redacted]
          Sam Reed       | Sam’s and Sam's and the Reeds  | [redacted]’s and [redacted]'s and the [redacted]
          James Reed     | James' bag                     | [redacted]' bag
          Pat O'Dea      | O’Dea, ODea, odea and Oʼdea    | [redacted], [redacted], [redacted] and [redacted]
          Al Smith-Jones | smithjones, Smith Jones        | [redacted], [redacted]
          Child Aspen    | The child is Aspen             | The child is [redacted]
          Sam Reed       | SamReed_notes2.pdf, reed24.pdf | [redacted]_notes2.pdf, [redacted]24.pdf
          Sam Reed       | sam.reed@a.uk, sreed@a.uk      | [redacted]@a.uk, [redacted]@a.uk
          Sam Reed       | Re\u00aded                     | [redacted]
          Dr Sam Reed    | Dr Lee agreed on the same day. | Dr Lee agreed on the same day.
          Don Isa        | I don't know if it is a fall.  | I don't know if it is a fall.
          May Reed       | On 14 May 2019 May fell.       | On 14 May 2019 [redacted] fell.
          Sam O'Brien    | Zoe O'Brien met Mr O'Brien.    | Zoe O'Brien met Mr [redacted].
          O'Brien        | Zoe O'Brien                    | Zoe [redacted]
          12 Mill Road   | 12 Mill Road, a busy road      | [redacted], a busy road
          “Mum is at the Purple Door, off Elm.” | Mum is at the Purple Door, off Elm. It is at risk. | [redacted]. It is at risk.
          “Mrs Reed had a termination” | Mrs Reed had a termination. Reed had a fall. | [redacted]. Reed had a fall.
          Mrs Reed had a termination | Mrs Reed had a termination. Then Reed fell. | [redacted]. Then [redacted] fell.
          Jan van den Berg | Mr Berg rang.                | Mr [redacted] rang.
          Will           | Will will ring.                | [redacted] will ring.
          王芳            | 母亲王芳来了                     | 母亲[redacted]来了
          """)
  void replaces_a_name_however_it_is_written(String name, String text, String expected) {
    assertThat(new NameRedactor(List.of(name), List.of(), REQUESTER).redact(text))
        .isEqualTo(expected);
  }

  @Test
  void reaches_the_title_and_every_kind_of_passage() {
    List<Passage> passages =
        List.of(
            new Passage.Words("Reed"),
            new Passage.Heading("Reed"),
            new Passage.Verdict("Reed", "Reed"),
            new Passage.ClosingNote(new Passage.RunIn("Reed", " Reed")),
            new Passage.Numbered(List.of(new Passage.RunIn("Reed", " Reed"))),
            new Passage.StatusTable(
                List.of("Reed", "Reed", "Reed", "Reed"),
                List.of(
                    new Passage.StatusTable.Group(
                        new Passage.StatusTable.Label("Reed", "Reed", "Reed", ""),
                        List.of(
                            new Passage.StatusTable.Row(
                                new Passage.StatusTable.Label("Reed", "Reed", "Reed", ""),
                                "Reed",
                                "Reed",
                                "Reed",
                                true))))),
            new Passage.Subheading("Reed"),
            new Passage.Items(
                List.of(
                    new Passage.Items.Item(
                        "1.", "Reed", List.of(new Passage.Items.Item("", "Reed", List.of()))))),
            new Passage.Chapter("Reed", true),
            new Passage.Contents(),
            new Passage.Lead("Reed"),
            new Passage.Note("Reed"),
            new Passage.RunIn("Reed", " Reed"),
            new Passage.KeyFigures(List.of(new Passage.KeyFigures.Figure("Reed", "Reed"))),
            new Passage.Panel("Reed", "Reed", List.of(new Passage.Words("Reed"))),
            new Passage.Bars("Reed", List.of(new Passage.Bars.Bar("Reed", 1, "Reed", true))),
            new Passage.Picture(new Drawing(10, 10, "Reed", List.of())),
            new Passage.Points(List.of("Reed")),
            new Passage.Answer("Reed", "Reed"),
            new Passage.Outcome("Reed"),
            new Passage.Urgent("Reed"),
            new Passage.Closing("Reed"),
            new Passage.Facts(List.of(new Passage.Facts.Fact("Reed", "Reed"))),
            new Passage.Labelled(
                "Reed",
                "Reed",
                List.of(
                    new Passage.Labelled.Row(
                        "Reed", true, "Reed", List.of(new Passage.Words("Reed"))))),
            new Passage.Table("Reed", List.of("Reed"), List.of(List.of("Reed"))));
    assertThat(passages).hasSameSizeAs(Passage.class.getPermittedSubclasses());

    GeneratedPaper redacted =
        new NameRedactor(List.of("Sam Reed"), List.of(), REQUESTER)
            .redact(new GeneratedPaper("Reed", "", passages));

    assertThat(redacted.toString()).doesNotContain("Reed");
  }
}
