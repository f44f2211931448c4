package org.candour.application.reviews.reports;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.papers.AgencyReplies;
import org.candour.application.cases.papers.AgencyReply;
import org.candour.application.common.sections.ReportText;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.time.LondonTime;
import org.candour.engine.reports.ReportBoxIds;

/** Lists every agency that was asked for a return or took part, with the text of its box. */
record AgencyListing(ReportMaterial material, ReportSection section) {

  List<Passage> passages() {
    Contributions contributions = Contributions.inReport(material.record(), material.template());
    Map<String, List<String>> parts = contributions.besidesReturns(amongDecisionMakers());
    Set<String> written = new HashSet<>();
    List<Passage> passages = new ArrayList<>();
    for (AgencyReplies kind : material.replies()) {
      List<Passage.Labelled.Row> rows = new ArrayList<>();
      for (AgencyReply reply : kind.replies()) {
        List<String> ways = Optional.ofNullable(parts.remove(reply.name())).orElse(List.of());
        rows.addAll(rows(reply, ways, written));
      }
      passages.add(new Passage.Note(kind.sentence()));
      kind.unconfirmedSentence().map(Passage.Urgent::new).ifPresent(passages::add);
      passages.add(new Passage.Labelled(rows));
    }
    List<Passage.Labelled.Row> others = new ArrayList<>();
    contributions
        .besidesReturns(List.of())
        .forEach(
            (agency, ways) -> {
              if (parts.containsKey(agency)) {
                others.add(
                    Passage.Labelled.Row.named(agency, new Passage.Words(sentences(agency, ways))));
              }
            });
    if (!others.isEmpty()) {
      passages.add(new Passage.Labelled(others));
    }
    return passages;
  }

  private String sentences(String agency, List<String> ways) {
    return String.join(
            ". ", material.isPlain() ? Contributions.naming(ways, attendees(agency)) : ways)
        + ".";
  }

  private List<String> attendees(String agency) {
    ReviewRecord record = material.record();
    return record.review().steps().stream()
        .filter(step -> material.template().drawsOn(record.review().type(), step.step().id()))
        .flatMap(record.answers()::meetings)
        .flatMap(meeting -> meeting.present().stream())
        .filter(attendee -> attendee.agency().map(record::agencyName).equals(Optional.of(agency)))
        .map(attendee -> record.personName(attendee.person()))
        .distinct()
        .toList();
  }

  /** An agency that answered several requests has its text beside the first. */
  private List<Passage.Labelled.Row> rows(
      AgencyReply reply, List<String> ways, Set<String> written) {
    String note = margin(reply.note(), ways);
    if (reply.kind() == AgencyReply.Kind.NOTHING) {
      return List.of(row(reply, note, List.of(new Passage.Urgent(reply.sentence(material.day())))));
    }
    Optional<ReportBox> box =
        section
            .boxes()
            .find(ReportBoxIds.ofAgency(reply.agency()))
            .filter(found -> !found.text().isEmpty() && written.add(reply.agency()));
    if (box.isEmpty() || !material.isPlain()) {
      return List.of(opening(reply, note, box.map(ReportBox::text).orElse("")));
    }
    return material
        .copies()
        .additionsTo(box.get())
        .map(runs -> withAdditions(reply, note, runs))
        .orElseGet(() -> List.of(opening(reply, margin(edited(reply), ways), box.get().text())));
  }

  /** Puts the other ways in which an agency took part below the source of its words. */
  private static String margin(String source, List<String> ways) {
    return (source + "\n" + String.join("\n", ways)).strip();
  }

  /** Without written answers, the box started with the agency's replies to later questions. */
  private static String edited(AgencyReply reply) {
    return reply.kind() == AgencyReply.Kind.ANSWERS
        ? AuthorsWords.editedFrom("the return", reply.day().map(LondonTime::formatShort))
        : reply.note() + "\n" + AuthorsWords.EDITED;
  }

  private List<Passage.Labelled.Row> withAdditions(
      AgencyReply reply, String note, List<SourcedTextReader.Run> runs) {
    List<Passage.Labelled.Row> rows = new ArrayList<>();
    for (SourcedTextReader.Run run : runs) {
      List<Passage> words = ReportText.markdown(run.markdown()).passages();
      if (rows.isEmpty()) {
        rows.add(opening(reply, note, run.added() ? "" : run.markdown()));
      } else if (!run.added()) {
        rows.add(row(reply, reply.note(), words));
      }
      if (run.added()) {
        rows.add(new Passage.Labelled.Row("", false, AuthorsWords.ADDED, words));
      }
    }
    return rows;
  }

  /** Returns an agency's first row, which says what it sent unless its words make that plain. */
  private Passage.Labelled.Row opening(AgencyReply reply, String note, String markdown) {
    List<Passage> body = new ArrayList<>();
    if (!markdown.isEmpty()) {
      body.addAll(ReportText.markdown(markdown).passages());
    }
    if (body.isEmpty() || reply.isNil() || reply.isFoundLater()) {
      body.add(0, new Passage.Words(reply.sentence(material.day())));
    }
    return row(reply, note, body);
  }

  private static Passage.Labelled.Row row(AgencyReply reply, String note, List<Passage> body) {
    return new Passage.Labelled.Row(reply.name(), true, note, body);
  }

  private List<String> amongDecisionMakers() {
    boolean listed =
        material.template().sections().stream()
            .anyMatch(section -> section.shows().contains(ReportTemplate.Listing.DECISION_MAKERS));
    return listed
        ? material.tables().decisionMakers().agencies(material.tables().decided())
        : List.of();
  }
}
