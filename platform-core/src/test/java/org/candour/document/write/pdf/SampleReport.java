package org.candour.document.write.pdf;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A report with every kind of passage, and chapters of very different lengths. */
final class SampleReport {
  static final String LONG_NAME =
      "Aldermere and District Community Health Trust ".repeat(5).substring(0, 200);
  static final List<String> CHAPTERS =
      List.of(
          "Reviews & learning",
          "Training",
          "Audits",
          "Actions and money",
          "What families told us",
          "Scrutiny");
  private static final String PROSE =
      "Behind each review is a person who died or was seriously harmed. I thank the families who spoke to us. ";

  private SampleReport() {}

  static GeneratedPaper of(
      String title, String owner, String marking, boolean covered, int actions) {
    ReportStyle.Cover cover =
        new ReportStyle.Cover(
            "How we worked together to safeguard children and adults, and what we learnt",
            List.of("Aldermere Council", owner, "Aldermere Police"),
            List.of(
                "Covers 1 April 2025 to 31 March 2026", "For another format, ring 01632 960 118."));
    return new GeneratedPaper(
            title,
            marking,
            passages(actions),
            "report",
            Optional.of(new Letterhead(owner, List.of(), Optional.empty())),
            List.of())
        .styled(
            new ReportStyle(
                "2025 to 2026",
                owner + ": the board's <report>",
                covered ? Optional.of(cover) : Optional.empty()));
  }

  static List<Passage> passages(int actions) {
    Passage panel =
        new Passage.Panel(
            "Maple",
            "Published June 2025",
            List.of(
                new Passage.RunIn("What we found.", " " + PROSE),
                new Passage.Points(List.of("Speak to each carer", "Check every adult"))));
    List<Passage> passages =
        new ArrayList<>(
            List.of(
                new Passage.Chapter("The year in brief", false),
                new Passage.Lead(
                    "We published 5 reviews this year. Information sharing was the most common theme."),
                new Passage.KeyFigures(
                    List.of(
                        new Passage.KeyFigures.Figure(
                            "9 of 11", "rapid reviews reached the national Panel on time"),
                        new Passage.KeyFigures.Figure("48 of 60", "actions were completed"),
                        new Passage.KeyFigures.Figure("£316,000", "was contributed"))),
                new Passage.Heading("From the chair"),
                new Passage.Words(PROSE.repeat(4)),
                new Passage.Panel("", "", List.of(new Passage.Words(PROSE))),
                new Passage.Contents(),
                chapter(0),
                new Passage.Heading("We held 11 rapid reviews"),
                new Passage.Note("Counted when decided."),
                new Passage.Bars(
                    "Outcomes",
                    List.of(
                        new Passage.Bars.Bar("Local review", 2, "2", true),
                        new Passage.Bars.Bar(LONG_NAME, 5, "5", false),
                        new Passage.Bars.Bar("Other", 0, "Withheld", false))),
                panel,
                panel,
                panel,
                chapter(1),
                new Passage.Words(PROSE),
                new Passage.Bars("Nothing", List.of()),
                chapter(2),
                new Passage.Answer("Neglect", PROSE),
                chapter(3),
                new Passage.Heading("Contributions"),
                new Passage.Table(
                    "Money",
                    List.of("Agency", "Completed", "Amount"),
                    List.of(
                        List.of(LONG_NAME, "21", "£172,000"),
                        List.of("Police", "Withheld", "£900"),
                        List.of("All agencies", "48", "£172,900")),
                    true),
                new Passage.Heading("Intended actions"),
                new Passage.Table(
                    "Actions",
                    List.of("Action", "Owner", "Was due"),
                    IntStream.range(0, actions)
                        .mapToObj(
                            i ->
                                List.of(
                                    PROSE.substring(0, 20 + i * 7 % 80),
                                    "Aldermere Police",
                                    "12 January 2026"))
                        .toList()),
                chapter(4)));
    for (int i = 1; i <= 7; i++) {
      passages.addAll(
          List.of(new Passage.Heading("Theme " + i), new Passage.Words(PROSE.repeat(i))));
    }
    passages.addAll(List.of(chapter(5), new Passage.Words(PROSE)));
    return passages;
  }

  private static Passage chapter(int index) {
    return new Passage.Chapter(CHAPTERS.get(index), true);
  }
}
