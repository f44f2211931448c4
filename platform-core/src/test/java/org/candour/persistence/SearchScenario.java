package org.candour.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.persistence.AskedCase.done;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.casework.command.Who;
import org.candour.casework.files.Attachments;
import org.candour.casework.files.FileKeys;
import org.candour.casework.files.FileView;
import org.candour.casework.files.SentFile;
import org.candour.casework.files.Vault;
import org.candour.casework.files.Where;
import org.candour.casework.minutes.MinutesPart;
import org.candour.casework.minutes.MinutesView;
import org.candour.casework.request.Lists;
import org.candour.casework.request.Policies;
import org.candour.criteria.Value;
import org.candour.persistence.SaidOfAMeetingLaterTest.Decided;
import org.candour.persistence.SaidOfAMeetingLaterTest.Panel;
import org.candour.proof.Octets;

/** A panel meeting that decided one case, with ways to put text and files around it. */
record SearchScenario(Panel panel, String reference, String meeting) {
  static final String OTHER_BUSINESS = "other-business";

  static SearchScenario on(TestStore db) {
    Decided decided = Decided.on(db);
    return new SearchScenario(decided.at(), decided.reference(), decided.meeting());
  }

  Casework casework() {
    return panel.casework();
  }

  Who manager() {
    return panel.who("manager");
  }

  Attachments attachments() {
    Vault vault = Vault.of(new FileKeys(Octets.of(new byte[32])));
    return new Attachments(
        panel.db().store(), new Policies(new InventedTexts()), panel::now, vault);
  }

  String refer(String name, String summary) {
    Map<String, Value> facts =
        Map.of(
            "child",
            new Value.YesNo(true),
            "abuse",
            new Value.YesNo(true),
            "name",
            new Value.Text(name));
    Command.Refer referral =
        new Command.Refer("rapid", "council", facts, Map.of("summary", new Value.Text(summary)));
    // Before the meeting, so that the case can go on its agenda.
    Casework earlier = new Panel(panel.db(), TestStore.NOW).casework();
    return done(earlier.cases().refer(manager(), referral, Terms.now())).reference();
  }

  void addToAgenda(String caseReference) {
    panel.says(meeting, Terms.now(), new Command.ListItem(caseReference, "review-1", "what-next"));
  }

  /** Writes the notes of a case's item, or of {@link #OTHER_BUSINESS}. */
  void minute(String referenceOrPart, String text) {
    MinutesPart part =
        casework()
            .minutes()
            .view(manager(), "panel", meeting, Optional.empty())
            .orElseThrow()
            .parts()
            .stream()
            .filter(
                each -> each.id().equals(referenceOrPart) || each.title().contains(referenceOrPart))
            .findFirst()
            .orElseThrow();
    onMinutes("manager", new Command.WriteMinutes(part.id(), text, part.mark()));
  }

  void confirmMinutes() {
    MinutesView sent = onMinutes("manager", new Command.SendMinutes(Optional.empty()));
    onMinutes("director", new Command.AnswerMinutes(sent.sent().orElseThrow().place(), true, ""));
  }

  private MinutesView onMinutes(String person, Command.OnMinutes command) {
    return done(casework().minutes().on(panel.who(person), "panel", meeting, command, Terms.now()));
  }

  Where atMeeting() {
    return new Where.AtMeeting("panel", meeting);
  }

  FileView attach(Where where, String name, String content) throws IOException {
    SentFile file =
        new SentFile(name, new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8)));
    return done(attachments().attach(manager(), where, file, Terms.now()));
  }

  void note(String person, String caseReference, String text) {
    assertThat(
            casework()
                .notes()
                .keep(panel.who(person), caseReference, "note", text, Optional.empty(), false))
        .isPresent();
  }

  /** Adds "colleague" to the business unit, with a conflict of interest in a case. */
  Who conflictedColleague(String caseReference) {
    panel.appoint("colleague", "council", "post", Optional.of("manager"));
    Who colleague = panel.who("colleague");
    Command.OnAccess conflict = new Command.DeclareConflict(colleague.person(), "A relative.");
    done(casework().access().on(manager(), caseReference, conflict, Terms.now()));
    return colleague;
  }

  List<Lists.ReadingRow> accessLog(String caseReference) {
    return casework().record().readings(manager(), caseReference, 1).orElseThrow().rows();
  }
}
