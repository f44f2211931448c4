package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.RestrictableReturn.OPEN;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.RestrictableReturn;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.common.command.NoteCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.disclosure.DisclosureCheck;
import org.candour.application.common.disclosure.RestrictedTextRefusal;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.store.CaseRow;
import org.candour.application.meetings.minutes.MinutesPart;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.rule.Reason;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.protections.RestrictedContent;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("An author who repeats restricted words")
class RestrictedWordsNoticeTest {
  private static final String QUOTING = "Visit, as she fears the father.";

  private ReportFixture at;
  private RestrictableReturn council;

  private void restricted(TestStore db) {
    at =
        new ReportFixture(
            DecidedCase.on(db),
            ReportFixture.policy(PathwayFixtures.withRestrictableReturns(), List.of("summary")));
    council =
        new RestrictableReturn(at.decided().at(), at.framework(), at.decided().reference()).send();
    council.restrict("intelligence");
    council.grantAccess("auditor");
    at.onCase(
        "manager",
        new FamilyCommand.AddRelative(
            Map.of(
                "relationship", new Value.Choice("mother"),
                "address", new Value.Text("3 Quince Lane, Oakby"),
                "do-not-contact", new Value.YesNo(true),
                "hide-address", new Value.YesNo(true))));
  }

  @Test
  void is_refused_with_the_words_only_if_they_may_read_the_source(TestStore db) {
    restricted(db);

    Reason sentence = refusal("manager", QUOTING);
    assertThat(sentence.message()).endsWith(": “she fears the father”.");
    assertThat(sentence.allowableIn()).contains(council.reference());

    Reason address = refusal("manager", "Visit 3 Quince Lane.");
    assertThat(address.message()).contains("“3 Quince Lane”");
    assertThat(address.allowableIn()).isEmpty();

    Reason unread = refusal("auditor", QUOTING);
    assertThat(unread.message()).isEqualTo("This cannot be shared as it is written.");
    assertThat(unread.toString()).doesNotContain("fears", "restrict", council.reference());
    assertThat(refusal("auditor", QUOTING + " Visit 3 Quince Lane."))
        .isEqualTo(refusal("auditor", "Visit 3 Quince Lane."));
  }

  private Reason refusal(String author, String text) {
    return at.casework()
        .cases()
        .queries()
        .find(
            at.user(author),
            request -> {
              CaseRow row = request.data().caseOf(council.reference()).orElseThrow();
              SearchScope scope =
                  SearchScope.of(
                      Map.of(row, request.data().cases().identifiersOf(row)),
                      SearchScope.Others.NONE);
              DisclosureCheck.Matches matches = new DisclosureCheck(request).search(text, scope);
              assertThat(matches.restricted()).isTrue();
              assertThat(matches.shown().stream().anyMatch(hit -> hit.in(text).contains("fears")))
                  .isEqualTo(author.equals("manager") && text.contains("fears"));
              return Optional.of(
                  new RestrictedTextRefusal(request)
                      .of(Reason.Kind.INPUT, "what", "This", text, scope));
            })
        .orElseThrow();
  }

  @Test
  void is_told_that_saved_words_will_be_withheld_only_if_they_may_read_the_source(TestStore db) {
    restricted(db);

    assertThat(isTold(note("manager", council.reference(), QUOTING))).isTrue();
    assertThat(isTold(note("manager", council.reference(), "Now at 3 Quince Lane."))).isTrue();
    assertThat(isTold(at.save("manager", "analysis", QUOTING, 0))).isTrue();
    assertThat(isTold(minute(QUOTING))).isTrue();

    assertThat(isTold(minute("The panel met."))).isFalse();
    assertThat(isTold(note("manager", council.reference(), OPEN))).isFalse();
    assertThat(isTold(note("auditor", council.reference(), QUOTING))).isFalse();

    String other = council.at().refer("manager", Commands.refer("police", "A fall."));
    assertThat(isTold(note("manager", other, QUOTING))).isFalse();
    var link = new CaseLinkCommand.LinkCase(other, CaseLinkEvent.Relation.SAME_FAMILY);
    done(
        at.casework()
            .caseLinks()
            .execute(at.user("manager"), council.reference(), link, CommandOptions.now()));
    assertThat(isTold(note("manager", other, QUOTING))).isTrue();

    var sibling =
        List.of(
            new CaseLinkCommand.LinkCase(council.reference(), CaseLinkEvent.Relation.SAME_FAMILY));
    var referral = Commands.refer("police", QUOTING);
    assertThat(
            isTold(
                at.casework()
                    .cases()
                    .refer(at.user("manager"), referral, sibling, CommandOptions.now())))
        .isTrue();
  }

  @Test
  void edits_the_real_words_of_a_report_and_keeps_those_behind_a_marker(TestStore db) {
    restricted(db);
    String written = "We met twice. " + QUOTING + " Nobody came.";
    done(at.save("manager", "analysis", written, 0));
    ReportSection masked = at.view("manager").section("analysis").orElseThrow();
    assertThat(editable("manager").text()).isEqualTo(written);
    assertThat(editable("manager").gaps()).isEqualTo(masked.gaps());
    assertThat(editable("auditor").text()).isEqualTo(masked.text()).doesNotContain("Visit");

    done(at.save("manager", "analysis", written, masked.revision()));
    assertThat(editable("manager").revision()).isEqualTo(masked.revision());

    done(at.save("manager", "analysis", masked.text() + " We left.", masked.revision()));
    done(minute(written));
    done(minute(written + RestrictedContent.LABEL));
    done(minute(masked.text() + " We left."));
    council.liftAll();
    assertThat(editable("auditor").text()).isEqualTo(written + " We left.");
    assertThat(minutesPart().text()).isEqualTo(written + " We left.");
  }

  @Test
  void cannot_pass_on_a_hidden_address_in_downloaded_minutes(TestStore db) {
    restricted(db);
    done(minute("Officers went to 3 Quince Lane. " + QUOTING + " Nobody came."));

    assertThat(minutesPart().text()).as("on the page").contains("3 Quince Lane");
    assertThat(
            at.casework()
                .minutes()
                .paper(at.user("manager"), "panel", at.decided().meeting(), 1)
                .orElseThrow()
                .toString())
        .contains("Officers went to", "she fears the father", "Nobody came.")
        .doesNotContain("Quince");
  }

  private ReportSection editable(String person) {
    return at.casework()
        .reports()
        .viewToEdit(at.user(person), council.reference(), ReportFixture.REVIEW, report -> true)
        .orElseThrow()
        .section("analysis")
        .orElseThrow();
  }

  private Outcome<?> note(String author, String reference, String text) {
    return at.casework()
        .sharedNotes()
        .add(at.user(author), reference, new NoteCommand.AddCaseNote(text), CommandOptions.now());
  }

  private MinutesPart minutesPart() {
    return at.casework()
        .minutes()
        .view(at.user("manager"), "panel", at.decided().meeting(), Optional.empty())
        .orElseThrow()
        .part(council.seenBy("manager").meetings().get(0).item())
        .orElseThrow();
  }

  private Outcome<?> minute(String text) {
    MinutesPart part = minutesPart();
    return at.casework()
        .minutes()
        .execute(
            at.user("manager"),
            "panel",
            at.decided().meeting(),
            new MinutesCommand.WriteMinutes(part.id(), text, part.versionTag()),
            CommandOptions.now());
  }

  private static boolean isTold(Outcome<?> outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Done.class);
    return ((Outcome.Done<?>) outcome).wordsWithheld();
  }
}
