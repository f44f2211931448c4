package org.candour.document.write.pdf;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.candour.document.write.pdf.Passage.Facts.Fact;
import org.candour.document.write.pdf.Passage.Labelled;
import org.candour.document.write.pdf.Passage.Words;
import org.candour.document.write.pdf.TableLayout.Cell;
import org.candour.document.write.pdf.TableLayout.Column;
import org.candour.document.write.pdf.TableLayout.Row;

/** A draft paper with every passage that reports, packs and minutes are set in. */
final class SamplePaper {
  static final Letterhead LETTERHEAD =
      new Letterhead(
          "Aldermere Safeguarding Partnership",
          List.of("4 Example Road\nAldermere", "01632 960 100"),
          Optional.empty());
  static final String HEADER = "Rapid review report AL-2027-0005";
  static final String PROSE =
      "The health visitor did not know of the police call-out, and so accepted the explanation. ";

  private SamplePaper() {}

  static GeneratedPaper of(List<Passage> passages) {
    return new GeneratedPaper(
            "Rapid review report",
            "OFFICIAL-SENSITIVE",
            passages,
            "report",
            Optional.of(LETTERHEAD),
            List.of())
        .styled(
            ReportStyle.paper("For the national Panel", HEADER).asDraft("Draft: not signed off"));
  }

  static List<Passage> passages() {
    List<Passage> passages = new ArrayList<>(opening());
    passages.addAll(
        List.of(
            new Passage.Heading("2. What happened"),
            new Passage.Note("The account is in the summary."),
            chronology(3),
            new Passage.Heading("3. Analysis"),
            new Words(PROSE.repeat(2)),
            new Passage.Points(
                List.of("The father was not visible", "The protocol was not followed")),
            new Passage.Subheading("What action has been taken?"),
            new Labelled(
                List.of(
                    Labelled.Row.named("Aldermere Health Visiting Service", new Words(PROSE)),
                    Labelled.Row.named(
                            "Aldermere Hospital",
                            new Passage.Urgent("No return had been received."))
                        .withNote("Asked 4 Jan 2027"))),
            new Labelled(
                List.of(
                    Labelled.Row.asked(
                        "How will the learning be shared?", new Words("A briefing.")),
                    Labelled.Row.named("", new Words("Sent by post."))
                        .withNote("Checked 21 Jan 2027"))),
            Passage.Table.of(
                "Agenda",
                List.of(
                    Column.left("Item", 8),
                    Column.left("Subject and papers", 82),
                    Column.right("Page", 10)),
                List.of(
                    Row.of(Cell.bold("1"), Cell.bold("Welcome").withNote("Standing item"))
                        .openingGroup(),
                    Row.of(Cell.of(""), Cell.urgent("Late paper"), Cell.of("2")))),
            agencyReturn(1),
            new Passage.Closing("Amara Cole confirmed this on 21 January 2027.")));
    return passages;
  }

  private static List<Passage> opening() {
    return List.of(
        Passage.Panel.of(
            List.of(
                Labelled.Row.named(
                    "Rapid review decision",
                    new Passage.Outcome("Local child safeguarding practice review"),
                    new Words("Decided by the Rapid Review Group on 21 January 2027.")),
                Labelled.Row.asked("Is a national review needed?", new Words("No")))),
        new Passage.Heading("Summary"),
        new Passage.Verdict(
            "Ọlá Adéṣínà, aged 10 weeks, was seriously harmed.",
            "The incident was on 29 December 2026."),
        new Labelled(
            List.of(
                Labelled.Row.named("What happened", new Words(PROSE.repeat(3)))
                    .withNote("Referral, 4 Jan 2027"),
                Labelled.Row.named(
                    "Present",
                    new Passage.RunIn("Amara Cole", " (chair)"),
                    new Passage.RunIn("Աննա Tan", ", Designated Nurse")),
                Labelled.Row.named(
                    "Recommendations",
                    new Passage.Numbered(
                        List.of(
                            new Passage.RunIn("", "Audit the reports."),
                            new Passage.RunIn("", "Train health visitors.")))))),
        new Passage.Heading("1. Case details"),
        new Passage.Facts(
            List.of(
                new Fact("Name", "Ọlá Adéṣínà", true),
                new Fact("When the local authority became aware", "30 Dec 2026 at 9:30am"),
                new Fact("Date of birth", "14 Oct 2026"),
                new Fact("Sex", "Male"),
                new Fact("Disability", "Not recorded"))));
  }

  static Passage chronology(int events) {
    List<Row> rows = new ArrayList<>();
    IntStream.range(0, events)
        .forEach(
            i ->
                rows.add(
                    Row.of(
                        Cell.of("2 Dec 2026").withNote("7 weeks"),
                        Cell.of("Aldermere Police"),
                        Cell.of("Call-out to the home.").withNote("Was the child seen? Yes"),
                        Cell.of("Standard risk."))));
    rows.add(
        Row.of(Cell.of("29 Dec 2026").withNote("10 weeks"), Cell.of(""), Cell.of("The incident"))
            .marked());
    return Passage.Table.of(
        "Chronology",
        List.of(
            Column.left("Date and age", 16),
            Column.left("Agency", 22),
            Column.left("Event", 36),
            Column.left("Response or outcome", 26)),
        rows);
  }

  static Passage agencyReturn(int sentences) {
    return new Labelled(
        "Aldermere Council",
        "12 Jan 2027",
        List.of(
            Labelled.Row.asked(
                "What does your agency know about the child and family?",
                new Words(PROSE.repeat(sentences))),
            Labelled.Row.asked(
                "Who had contact?",
                new Passage.Table(
                    "Contacts",
                    List.of("Worker", "Team"),
                    List.of(List.of("Jo Park", "Leaving care"))))));
  }
}
