package org.candour.application.records.subjectaccess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.persistence.TestStore.FILES;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.RestrictableReturn;
import org.candour.application.SearchScenario;
import org.candour.application.Siblings;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.Families;
import org.candour.application.cases.files.AttachmentSearch;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.NoteCommand;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.command.ProceedingsCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.reviews.reports.ReportFixture;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.WarnedAddresses;
import org.candour.engine.validation.Journal;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The redacted copy")
class RedactedCopyTest {
  private static final String MOTHER = "relative-2";
  private static final String FATHER = "relative-3";
  private static final String WARNING = "She has fled to her aunt’s in Whitby.";

  private record Request(Casework casework, TenantUser user, String reference, PersonQuery query) {
    Selection selection(Optional<String> requester, Map<String, InclusionReason> inclusions) {
      RecordId id = new RecordId(RecordId.Kind.CASE, reference);
      return new Selection(
          query,
          Map.of(id, Selection.Scope.WHOLE),
          Set.of(),
          requester.map(person -> Map.of(id, person)).orElse(Map.of()),
          inclusions);
    }

    Selection selection() {
      return selection(Optional.empty(), Map.of());
    }

    /** Returns the copy once the user has included all its free text. */
    String copy(Selection selection, String... redact) {
      Map<String, InclusionReason> inclusions = new HashMap<>(selection.inclusions());
      freeText(selection).forEach(item -> inclusions.put(item.id(), InclusionReason.OWN_DATA));
      return asChosen(
          new Selection(query, selection.records(), Set.of(), selection.requesters(), inclusions),
          redact);
    }

    List<BundlePreview.LeftOut> freeText(Selection selection) {
      return casework.subjectAccess().preview(user, selection).orElseThrow().leftOut().stream()
          .filter(item -> item.id().contains("/text-"))
          .toList();
    }

    String asChosen(Selection selection, String... redact) {
      return casework
          .subjectAccess()
          .redactedCopy(user, selection, List.of(redact))
          .orElseThrow()
          .documents()
          .toString();
    }

    String copy() {
      return copy(selection());
    }

    String full(SearchScenario at) {
      return casework
          .subjectAccess()
          .bundle(user, selection(), at.attachments())
          .orElseThrow()
          .documents()
          .toString();
    }

    List<BundlePreview.LeftOut> leftOut() {
      return casework.subjectAccess().preview(user, selection()).orElseThrow().leftOut();
    }
  }

  private static Request request(Siblings family, String name, String... born) {
    return new Request(
        family.casework(),
        family.manager(),
        family.reference(),
        new PersonQuery(List.of(name), Stream.of(born).map(LocalDate::parse).findFirst()));
  }

  private static Value text(String text) {
    return new Value.Text(text);
  }

  private static void shareNote(SearchScenario at, String text) {
    var note = new NoteCommand.AddCaseNote(text);
    done(at.casework().sharedNotes().add(at.manager(), at.reference(), note, CommandOptions.now()));
  }

  private static String addOrganisation(TestStore db, String name, String town) {
    LocalDate today = LondonTime.dayOf(TestStore.NOW);
    var ann = Commands.appoint(new PersonId("ann"), "council", new HoldsPost("manager"), today);
    db.appointFirst(db.cache(), () -> TestStore.NOW, "Ann Carter", ann);
    var details = new OrganisationDetails("icb", name, town, Optional.empty(), Optional.empty());
    var add = new OrganisationCommand.AddOrganisation(details, Optional.empty(), false);
    Casework casework = db.casework(() -> TestStore.NOW);
    return done(casework.organisations().execute(db.user("ann"), add, CommandOptions.now()))
        .organisation();
  }

  private static Siblings family(SearchScenario at) {
    Siblings family = Siblings.in(at.panel(), Northshire.FIRST, at.reference());
    Stream.of(
            new FamilyCommand.AddRelative(
                Map.of(
                    "name",
                    text("Leanne Voss"),
                    "relationship",
                    new Value.Choice("mother"),
                    "address",
                    text("3 Quince Lane, Oakby, OK1 2AB"),
                    "do-not-contact",
                    new Value.YesNo(true))),
            new FamilyCommand.AddRelative(
                Map.of(
                    "name",
                    text("Dean Hartwell"),
                    "relationship",
                    new Value.Choice("father"),
                    "address",
                    text("8 Medlar Street"))),
            new ContactCommand.ChangeContactDetails(
                Siblings.OSCAR, Map.of("postal-address", text("7 Damson Road"))),
            new ContactCommand.ChangeContactDetails(
                MOTHER, Map.of("telephone", text("07700 900123"))),
            new ContactCommand.ChangeContactDetails(
                FATHER, Map.of("safety-warning", text(WARNING), "language", text("Large print"))),
            new ContactCommand.NoteContact(FATHER, "He asked about the funeral."),
            new ContactCommand.NoteContact(Siblings.OSCAR, "Nightmares."),
            new ContactCommand.AddPractitioner(
                Map.of("name", text("Priya Nandra"), "email", text("visitor@example.org"))))
        .forEach(family::execute);
    return family;
  }

  @Test
  void leaves_out_an_allegation_even_for_the_suspect(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Siblings family = Siblings.in(at.panel(), Northshire.FIRST, at.reference());
    String dean = "relative-2";
    Stream.of(
            new FamilyCommand.AddRelative(Map.of("name", text("Dean Hartwell"))),
            new ContactCommand.ChangeContactDetails(
                dean, Map.of("suspected", new Value.YesNo(true), "language", text("Large print"))),
            new ContactCommand.PauseContact(
                "DI Okoro", Optional.empty(), LondonTime.dayOf(TestStore.NOW).plusDays(30)),
            new ProceedingsCommand.UpdateProceedings(
                "Police investigation",
                "Dean Hartwell was arrested.",
                Optional.empty(),
                Optional.empty()),
            new ContactCommand.ResumeContact())
        .forEach(family::execute);
    Request request = request(family, "Dean Hartwell");
    String[] kept = {
      "Suspected", "Okoro", "family paused", "Pause in contact", "arrested", "Police investigation"
    };

    assertThat(request.full(at)).contains(kept);
    assertThat(request.copy(request.selection(Optional.of(dean), Map.of())))
        .contains("Large print")
        .doesNotContain(kept);
  }

  @Test
  void does_not_tell_a_sibling_where_the_others_live(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Siblings family = family(at);
    at.minute(
        at.reference(),
        "Leanne is now at QUINCE LN in Oakby, on +44 7700 900 123. He was born 3/9/18. Transport was agreed.");
    Request evie = request(family, "Evie Hartwell", "2023-05-14");
    String[] others = {
      "Leanne",
      "Quince",
      "QUINCE",
      "Oakby",
      "OK1",
      "7700",
      "Damson",
      "3/9/18",
      "September 2018",
      "Nightmares",
      "Nandra",
      "visitor@",
      "Whitby",
      "Do not contact",
      "redacted copy leaves out"
    };

    assertThat(evie.full(at)).contains(others);
    assertThat(evie.copy())
        .doesNotContain(others)
        .contains("text=14 May 2023", "Transport was agreed.");

    Selection minutes =
        new Selection(
            evie.query(),
            Map.of(
                new RecordId(RecordId.Kind.MEETING, "panel/" + at.meeting()),
                Selection.Scope.EXTRACTS),
            Set.of(),
            Map.of(),
            Map.of());
    at.minute(SearchScenario.OTHER_BUSINESS, "Flowers for Evie Hartwell went to Quince Lane.");
    assertThat(evie.copy(minutes)).contains("Flowers for Evie Hartwell").doesNotContain("Quince");
  }

  @Test
  void has_free_text_only_by_a_choice_once_an_address_is_hidden(TestStore db) throws IOException {
    SearchScenario at = SearchScenario.on(db);
    Request dean = request(family(at), "Dean Hartwell");
    at.note("manager", at.reference(), "She is now at the Quince refuge.");
    at.minute(at.reference(), "We wrote to the quince place.");
    at.attach(new AttachmentTarget.InCase(at.reference()), "Quince visit.txt", "Seen.");
    shareNote(at, "Post goes to Quince House.");
    shareNote(at, "Transport was agreed.");
    Selection nothing = dean.selection(Optional.of(FATHER), Map.of());

    assertThat(dean.asChosen(nothing))
        .doesNotContainIgnoringCase("Quince")
        .doesNotContain("Transport", "Free text");
    assertThat(dean.freeText(nothing).toString())
        .contains("the Quince refuge", "the quince place", "Quince visit", "Quince House");

    Map<String, InclusionReason> harmless =
        dean.freeText(nothing).stream()
            .filter(item -> item.description().contains("Transport"))
            .collect(Collectors.toMap(BundlePreview.LeftOut::id, any -> InclusionReason.OWN_DATA));
    shareNote(at, "Written since, at Quince Ho.");
    assertThat(dean.asChosen(dean.selection(Optional.of(FATHER), harmless)))
        .contains("Transport was agreed.")
        .doesNotContainIgnoringCase("Quince");
    assertThat(at.accessLog(at.reference()).toString())
        .contains("safe to share: free text")
        .doesNotContain("Transport");

    assertThat(dean.copy(nothing, "Quince")).contains("She is now at the [redacted] refuge.");
  }

  @Test
  void has_only_the_requesters_details_unasked_once_an_address_is_hidden(TestStore db)
      throws IOException {
    String id = addOrganisation(db, "Zqsurgery", "Zqtown");
    SearchScenario at = SearchScenario.on(db);
    Siblings family = Siblings.in(at.panel(), Northshire.FIRST, at.reference());
    family.execute(Commands.addRelative("Leanne Voss", "mother"));
    family.execute(
        new FamilyCommand.AddRelative(
            Map.of(
                "name", text("Dean Hartwell"),
                "relationship", new Value.Choice("father"),
                "born", new Value.Partly(1988, Optional.of(3)),
                "address", text("8 Medlar Street"),
                "note", text("Zqnote"))));
    family.execute(Commands.nameAgencies(id));
    family.execute(Commands.agreeAction("Zqaction", id, LocalDate.of(2026, 6, 1)));
    at.minute(at.reference(), "Zqminute");
    at.attach(new AttachmentTarget.InCase(at.reference()), "Zqfile.txt", "Seen.");
    Request dean = request(family, "Dean Hartwell");
    Selection nothing = dean.selection(Optional.of(FATHER), Map.of());
    String[] words = {
      "Zqsurgery", "Zqtown", "Zqaction", "Zqminute", "Zqfile", "Zqnote", "Recorded by"
    };
    assertThat(dean.asChosen(nothing)).contains(words);

    family.execute(
        new FamilyCommand.AddRelative(
            Map.of(
                "name",
                text("Ida Voss"),
                "relationship",
                new Value.Choice("mother"),
                "address",
                text("3 Quince Lane"),
                "hide-address",
                new Value.YesNo(true))));

    assertThat(dean.asChosen(nothing))
        .doesNotContain(words)
        .contains("text=Dean Hartwell]", "text=Father", "March 1988", "8 Medlar Street");
    assertThat(dean.freeText(nothing).toString()).contains(words);
    assertThat(dean.copy(nothing)).contains(words);
  }

  @Test
  void leaves_out_a_pasted_passage_whole_even_around_a_recorded_detail(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Request dean = request(family(at), "Dean Hartwell");
    String passage = "Leanne left 3 Quince Lane, " + "and then moved again, ".repeat(10) + "by bus";
    at.note("manager", at.reference(), "Noted. " + passage + ". He moved too.");

    assertThat(NameRedactor.problemWith(List.of(passage))).isEmpty();
    assertThat(dean.copy(dean.selection(), "“" + passage + "”"))
        .contains("Noted. [redacted]. He moved too.");
  }

  @Test
  void has_a_meetings_free_text_unasked_only_while_its_cases_hide_no_address(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Request dean =
        new Request(
            at.casework(),
            at.manager(),
            at.reference(),
            new PersonQuery(List.of("Dean Hartwell"), Optional.empty()));
    at.note("manager", at.reference(), "She is now at the Quince refuge.");
    at.minute(SearchScenario.OTHER_BUSINESS, "Dean Hartwell asked about the Quince refuge.");
    RecordId meeting = new RecordId(RecordId.Kind.MEETING, "panel/" + at.meeting());
    Selection minutes =
        new Selection(
            dean.query(), Map.of(meeting, Selection.Scope.EXTRACTS), Set.of(), Map.of(), Map.of());
    for (Selection selection : List.of(minutes, dean.selection())) {
      assertThat(dean.freeText(selection)).isEmpty();
      assertThat(dean.asChosen(selection)).contains("the Quince refuge");
    }

    family(at);

    assertThat(dean.asChosen(minutes)).doesNotContain("Quince");
    assertThat(dean.copy(minutes)).contains("Dean Hartwell asked");
  }

  @Test
  void has_a_warning_about_the_requester_only_by_a_recorded_choice(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Request dean = request(family(at), "Dean Hartwell");
    at.note("manager", at.reference(), "Remember: she has fled to her aunt's in Whitby");

    assertThat(dean.copy(dean.selection(Optional.of(FATHER), Map.of())))
        .contains("Large print", "about the funeral", "Remember")
        .doesNotContain("Medlar", "Whitby", "warning", "14 May 2023");

    String warning =
        dean.leftOut().stream()
            .filter(item -> item.description().contains("Safety warning"))
            .findFirst()
            .orElseThrow()
            .id();
    assertThat(
            dean.copy(
                dean.selection(
                    Optional.of(FATHER), Map.of(warning, InclusionReason.ALREADY_KNOWN))))
        .contains(WARNING)
        .doesNotContain("Quince");
    assertThat(at.accessLog(at.reference()).toString())
        .containsOnlyOnce(
            "included because the requester already knows it: safety information in entry")
        .contains("requester identified as")
        .doesNotContain("Whitby", "Dean");
  }

  @Test
  void needs_a_choice_of_its_own_to_say_where_someone_is_once_there_is_a_warning(TestStore db) {
    Request dean = request(family(SearchScenario.on(db)), "Dean Hartwell");
    List<String> choices =
        dean.leftOut().stream()
            .filter(item -> item.description().contains("Leanne") && !item.id().contains("/text-"))
            .map(BundlePreview.LeftOut::id)
            .toList();
    assertThat(choices).hasSize(2);
    InclusionReason known = InclusionReason.ALREADY_KNOWN;

    assertThat(dean.copy(dean.selection(Optional.of(FATHER), Map.of(choices.get(0), known))))
        .contains("Mother")
        .doesNotContain("Quince", "7700", "protected");
    assertThat(
            dean.copy(
                dean.selection(
                    Optional.of(FATHER), Map.of(choices.get(0), known, choices.get(1), known))))
        .contains("Quince", "7700");
  }

  @Test
  void leaves_out_an_unsafe_address_whoever_lives_there_and_whichever_case_warns(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Siblings family = family(at);
    family.execute(
        new ContactCommand.ChangeContactDetails(
            Siblings.OSCAR, Map.of("postal-address", text("3 Quince Lane"))));
    Request oscar = request(family, "Oscar Hartwell", "2018-09-03");
    String cousin = at.refer("Kit Hawthorn", "He stays at 3 Quince Lane on Sundays.");
    Request kit =
        new Request(
            at.casework(),
            at.manager(),
            cousin,
            new PersonQuery(List.of("Kit Hawthorn"), Optional.empty()));

    for (Request request : List.of(oscar, kit)) {
      Map<String, InclusionReason> everything =
          request.leftOut().stream()
              .filter(item -> item.description().contains("danger"))
              .collect(
                  Collectors.toMap(
                      BundlePreview.LeftOut::id, item -> InclusionReason.ALREADY_KNOWN));
      assertThat(request.copy()).doesNotContain("Quince");
      assertThat(request.copy(request.selection(Optional.empty(), everything))).contains("Quince");
    }
  }

  @Test
  void and_every_reader_of_another_case_lose_its_address_once_this_one_warns(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Siblings earlier = withResident(at, "Kit Hawthorn", "3 Quince Ln");
    Siblings family = family(at);
    Siblings later = withResident(at, "Ash Rowan", "Flat B, 3 Quince Lane");
    Siblings neighbour = withResident(at, "Ivy Sloe", "5 Quince Lane, Oakby, OK1 2AB");
    Predicate<Siblings> isHidden =
        other ->
            WarnedAddresses.in(Journal.of(other.view().history()), Meanings.UNDECLARED)
                    .hides("relative-1", Long.MAX_VALUE)
                && !other.view().withoutRestricted().history().toString().contains("Quince");

    assertThat(List.of(earlier, later)).allMatch(isHidden);
    assertThat(neighbour).matches(isHidden.negate());

    family.execute(
        new FamilyCommand.ChangeFamilyMember(
            MOTHER, Map.of("do-not-contact", new Value.YesNo(false))));
    assertThat(List.of(earlier, later)).as("until a person lifts each copy").allMatch(isHidden);
  }

  @Test
  void leaves_out_telephone_numbers_and_warnings_whatever_is_answered_about_the_address(
      TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Siblings family = family(at);
    Value no = new Value.YesNo(false);
    family.execute(new FamilyCommand.ChangeFamilyMember(MOTHER, Map.of("hide-address", no)));
    family.execute(new ContactCommand.ChangeContactDetails(FATHER, Map.of("hide-address", no)));

    assertThat(List.copyOf(family.view().withoutRestricted().history()).toString())
        .contains("Quince", "Medlar");
    assertThat(family.view().family().member(MOTHER).orElseThrow().doNotContact()).isTrue();
    Request evie = request(family, "Evie Hartwell", "2023-05-14");
    // The business unit chooses to include everyone's ordinary details.
    Supplier<String> copy =
        () ->
            evie.copy(
                evie.selection(
                    Optional.empty(),
                    evie.leftOut().stream()
                        .filter(item -> !item.id().matches(".*/(whereabouts|warning)-.*"))
                        .collect(
                            Collectors.toMap(
                                BundlePreview.LeftOut::id,
                                item -> InclusionReason.ALREADY_KNOWN))));
    assertThat(copy.get())
        .contains("Large print")
        .doesNotContain("Whitby", "900123", "in danger if");

    family.execute(
        new ContactCommand.ChangeContactDetails(
            FATHER, Map.of("safety-warning", new Value.NotKnown())));
    family.execute(new FamilyCommand.ChangeFamilyMember(MOTHER, Map.of("do-not-contact", no)));
    assertThat(copy.get()).contains("900123");

    family.execute(
        new FamilyCommand.ChangeFamilyMember(
            MOTHER, Map.of("hide-address", new Value.YesNo(true))));
    assertThat(copy.get()).doesNotContain("900123", "Quince");
  }

  private static Siblings withResident(SearchScenario at, String child, String address) {
    Siblings other = new Siblings(at.panel(), Northshire.FIRST, at.refer(child, "A fall."));
    other.execute(
        new FamilyCommand.AddRelative(
            Map.of("relationship", new Value.Choice("mother"), "address", text(address))));
    return other;
  }

  @Test
  void and_an_erasure_keep_ordinary_words(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Siblings family = Siblings.in(at.panel(), Northshire.FIRST, at.reference());
    family.execute(Commands.addRelative("May Young", "sister"));
    family.execute(Commands.addRelative("Not known", "father"));
    String ordinary = "The young baby was not seen in May 2026, and may be unwell.";
    var note =
        new NoteCommand.AddCaseNote(
            ordinary + " We saw May Young, then May. Then came Young Carers.");
    done(at.casework().sharedNotes().add(at.manager(), at.reference(), note, CommandOptions.now()));
    at.conflictedColleague(at.reference());
    Request evie = request(family, "Evie Hartwell", "2023-05-14");
    List<String> suggested =
        at.casework().subjectAccess().preview(at.manager(), evie.selection()).orElseThrow().names();

    assertThat(
            at.casework()
                .subjectAccess()
                .redactedCopy(at.manager(), evie.selection(), suggested)
                .orElseThrow()
                .documents()
                .toString())
        .contains(ordinary + " We saw [redacted], then [redacted].")
        .doesNotContain("A relative.");

    var erase =
        new ErasureCommand.Erase(
            family.view().history().stream()
                .filter(
                    entry ->
                        entry.event() instanceof FamilyEvent.RelativeAdded added
                            && !added.member().equals(Siblings.OSCAR))
                .map(entry -> new ErasureCommand.Erase.Answer(entry.sequence(), "name"))
                .toList(),
            "They asked.");
    assertThat(
            at.casework()
                .erasure()
                .preview(at.manager(), new ErasureScope.Case(at.reference()), erase))
        .asString()
        .contains("may be the name or an ordinary word");
    family.execute(erase);
    assertThat(evie.full(at))
        .contains(
            ordinary
                + " We saw %1$s, then %1$s. Then came Young Carers."
                    .formatted(Value.Erased.MARKER));
  }

  @Test
  void does_not_gain_a_telephone_number_once_it_is_erased(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Request dean = request(family(at), "Dean Hartwell");
    at.note("manager", at.reference(), "Rang +44 7700 900 123, then the office on 01632 960 100.");
    var scope = new ErasureScope.Case(at.reference());
    ErasureService erasure = dean.casework().erasure();
    String number =
        erasure
            .list(dean.user(), scope)
            .orElseThrow()
            .filter(item -> item.label().contains("Telephone"))
            .items()
            .get(0)
            .id();
    done(
        erasure.erase(
            dean.user(),
            scope,
            new ErasureCommand.EraseItems(Set.of(number), "She asked."),
            CommandOptions.now()));
    assertThat(dean.copy()).contains("01632 960 100").doesNotContain("7700");
  }

  @Test
  void does_not_gain_an_erased_name_from_the_reason_or_a_file(TestStore db) throws IOException {
    SearchScenario at = SearchScenario.on(db);
    Siblings family = family(at);
    Request dean = request(family, "Dean Hartwell");
    family.execute(Commands.addRelative("Wilma Crake", "sister"));
    long added =
        family.view().history().stream()
            .filter(entry -> entry.event().textOf("name").equals("Wilma Crake"))
            .findFirst()
            .orElseThrow()
            .sequence();
    var inCase = new AttachmentTarget.InCase(at.reference());
    at.attach(inCase, "Statement of Wilma Crake.txt", "Seen.");
    assertThat(dean.copy()).contains("Statement of").doesNotContain("Crake");

    family.execute(
        new ErasureCommand.Erase(
            List.of(new ErasureCommand.Erase.Answer(added, "name")), "Wilma Crake is afraid."));
    at.attach(inCase, "Timetable.txt", "Monday.");

    assertThat(dean.full(at))
        .contains("is afraid", "Statement of Wilma Crake")
        .doesNotContain("Crake is afraid");
    assertThat(dean.copy()).doesNotContain("Crake", "afraid").contains("Timetable.txt");
  }

  @Test
  void leaves_out_a_report_section_about_safety_and_what_it_is_drafted_from(TestStore db) {
    var at =
        new ReportFixture(
            DecidedCase.on(db),
            ReportFixture.policy(
                PathwayFixtures.withSafetyInReferral(), List.of("summary", "action")));
    String reference = at.decided().reference();
    var action =
        new ProgressCommand.DoStep(
            ReportFixture.REVIEW,
            "act",
            Optional.empty(),
            Optional.empty(),
            Map.of("action", text("Change the locks on Monday.")));
    done(
        at.casework().cases().execute(at.user("manager"), reference, action, CommandOptions.now()));
    done(at.save("manager", "facts", "They go to their aunt in Telford.", 0));
    done(at.save("manager", "analysis", "Nothing was shared. Change the locks on Monday.", 0));
    var request =
        new Request(
            at.casework(),
            at.user("manager"),
            reference,
            new PersonQuery(List.of("Dean Hartwell"), Optional.empty()));

    assertThat(request.copy()).doesNotContain("Telford", "locks").contains("Nothing was shared.");
    Map<String, InclusionReason> everything =
        request.leftOut().stream()
            .collect(Collectors.toMap(BundlePreview.LeftOut::id, any -> InclusionReason.CONSENT));
    assertThat(request.copy(request.selection(Optional.empty(), everything)))
        .contains("Telford", "locks");
  }

  @Test
  void does_not_guess_who_the_requester_is(TestStore db) {
    Siblings family = family(SearchScenario.on(db));
    Request oscar = request(family, "Oscar Hartwell", "2018-09-03");

    assertThat(oscar.copy()).contains("Damson");
    assertThat(request(family, "Oscar Hartwell").copy())
        .as("a name alone")
        .doesNotContain("Damson");
    assertThat(request(family, "Otto Hartwell", "2018-09-03").copy())
        .as("a twin")
        .doesNotContain("Damson");
    family.execute(
        new FamilyCommand.AddRelative(
            Map.of(
                "name",
                text("Oscar Hartwell"),
                "relationship",
                new Value.Choice("paternal-grandfather"),
                "address",
                text("1 Sloe Way"))));
    assertThat(oscar.copy()).as("a namesake").doesNotContain("Damson", "Sloe");
  }

  @Test
  void leaves_out_a_correction_to_the_details_of_someone_else(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    String reference = at.refer("Kit Hawthorn", "A fall.");
    CaseView view = at.casework().cases().view(at.manager(), reference).orElseThrow();
    long named =
        view.history().stream()
            .filter(entry -> entry.event().answers().containsKey("name"))
            .findFirst()
            .orElseThrow()
            .sequence();
    done(
        at.casework()
            .cases()
            .execute(
                at.manager(),
                reference,
                new CorrectionCommand.Correct(named, "name", text("Kit Blackthorn")),
                new CommandOptions(
                    EntryBasis.ACT,
                    Optional.empty(),
                    Optional.of("Adopted."),
                    Optional.of(view.tag()),
                    Optional.empty())));
    Request neighbour =
        new Request(
            at.casework(),
            at.manager(),
            reference,
            new PersonQuery(List.of("Jo Li"), Optional.empty()));

    assertThat(neighbour.full(at)).contains("Blackthorn", "Adopted");
    assertThat(neighbour.copy()).contains("A fall.").doesNotContain("thorn", "Adopted");
  }

  @Test
  void leaves_out_what_the_full_bundle_labels_as_restricted(TestStore db) throws IOException {
    SearchScenario at = SearchScenario.on(db);
    RestrictableReturn sent =
        new RestrictableReturn(
                at.panel(),
                Northshire.version(
                    1, LocalDate.of(2026, 1, 1), PathwayFixtures.withRestrictableReturns()),
                at.reference())
            .send();
    long file =
        sent.attach(at.attachments(), "Surveillance.txt", "Log.".getBytes(StandardCharsets.UTF_8));
    at.note("manager", sent.reference(), "They say: a neighbour is our source.");
    sent.restrict(Set.of("intelligence", "events"), Set.of(file));
    Request request =
        new Request(
            sent.casework(),
            at.manager(),
            sent.reference(),
            new PersonQuery(List.of("Jo Li"), Optional.empty()));

    assertThat(request.full(at))
        .contains(
            RestrictableReturn.SECRET,
            RestrictableReturn.EVENT,
            "Surveillance",
            RestrictedContent.LABEL + "], Table[",
            RestrictedContent.LABEL + ", text=They say");
    assertThat(request.copy())
        .contains(RestrictableReturn.OPEN, "They say")
        .doesNotContain("neighbour", "fears", "Covert", "Surveillance", "estricted");
  }

  @Test
  void leaves_out_an_advocate_and_the_number_of_an_abbreviated_street(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Siblings family = family(at);
    family.execute(
        new ContactCommand.ChangeContactDetails(
            MOTHER, Map.of("advocate", text("Ingrid Szabo, Harbour Refuge, 01632 960888"))));
    at.note("manager", at.reference(), "Ms Szabo rang from Harbour Refuge about 7 Damson Rd.");

    assertThat(request(family, "Dean Hartwell").copy())
        .contains("Ms [redacted] rang from [redacted] about [redacted].");
  }

  @Test
  void leaves_out_an_advocate_however_the_answer_is_worded(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Siblings family = family(at);
    family.execute(
        new ContactCommand.ChangeContactDetails(
            MOTHER, Map.of("advocate", text("Ingrid Szabo - based at lantern project/Pat Law"))));
    at.note("manager", at.reference(), "We met at noon, with iszabo and pat law of lantern.");

    assertThat(request(family, "Dean Hartwell").copy())
        .contains("We met at noon, with [redacted] and [redacted] of [redacted].");
  }

  @Test
  void and_agencies_lose_the_new_address_of_a_relative_with_a_warning_elsewhere(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Siblings earlier = withResident(at, "Kit Hawthorn", "6 Yarrow Quay");
    Siblings first = withResident(at, "Ivy Sloe", "3 Quince Lane");
    Siblings later = withResident(at, "Ash Rowan", "31 Zennor Rise");
    Function<String, CaseCommand> change =
        details ->
            new FamilyCommand.ChangeFamilyMember(
                "relative-1", Families.details("name=Ros Orlebar;" + details));
    Predicate<Siblings> isHidden =
        other ->
            WarnedAddresses.in(Journal.of(other.view().history()), Meanings.UNDECLARED)
                .hides("relative-1", Long.MAX_VALUE);

    earlier.execute(change.apply("born=1988-05-17"));
    first.execute(change.apply("born=1988-05-17;do-not-contact=yes"));
    later.execute(change.apply("born=1988-05-18"));
    assertThat(later).matches(isHidden.negate());
    later.execute(change.apply("born=1988-05-17"));
    assertThat(List.of(earlier, later)).allMatch(isHidden);

    later.execute(change.apply("do-not-contact=no"));
    assertThat(later).matches(isHidden.negate());
    first.execute(
        new ContactCommand.ChangeContactDetails(
            "relative-1", Map.of("safety-warning", text(WARNING))));
    assertThat(later).matches(isHidden);
  }

  @Test
  void and_agencies_lose_the_address_of_a_subject_with_a_warning_elsewhere(TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    Function<String, Siblings> aboutEvie =
        reference -> Siblings.in(at.panel(), Northshire.FIRST, reference);
    Function<Siblings, List<String>> marked =
        family ->
            family.view().family().members().stream()
                .filter(FamilyMember::doNotContact)
                .map(FamilyMember::displayName)
                .toList();
    Siblings first = aboutEvie.apply(at.reference());
    Siblings other = withResident(at, "Ash Rowan", "31 Zennor Rise");

    other.execute(
        new FamilyCommand.ChangeFamilyMember(
            "relative-1",
            Families.details("name=Evie Hartwell;born=2023-05-14;do-not-contact=yes")));
    assertThat(marked.apply(first)).containsExactly("Evie Hartwell");

    first.execute(
        new FamilyCommand.ChangeFamilyMember(
            Siblings.OSCAR, Families.details("do-not-contact=yes")));
    other.execute(
        new FamilyCommand.AddRelative(Families.details("name=Oscar Hartwell;born=2018-09-03")));
    Siblings later = aboutEvie.apply(at.refer("Not known", "A burn."));
    assertThat(List.of(other, later))
        .extracting(marked)
        .containsOnly(List.of("Evie Hartwell", "Oscar Hartwell"));

    Map<String, Value> warning = Map.of("safety-warning", text(WARNING));
    other.execute(new ContactCommand.ChangeContactDetails("relative-1", warning));
    assertThat(first.view().history().toString()).as("Evie died").doesNotContain("Another case");
    later.execute(new ContactCommand.ChangeContactDetails(Siblings.OSCAR, warning));
    assertThat(first.view().history().toString())
        .contains("Another case has a safety warning", "Ask the business unit before");
  }

  private static Selection extractsFor(SearchScenario at, String name) {
    return new Selection(
        new PersonQuery(List.of(name), Optional.empty()),
        Map.of(new RecordId(RecordId.Kind.CASE, at.reference()), Selection.Scope.EXTRACTS),
        Set.of(),
        Map.of(),
        Map.of());
  }

  /** Returns the service with the keys that let it read the text of files. */
  private static SubjectAccessService readingFiles(SearchScenario at) {
    return new SubjectAccessService(
        at.casework().subjectAccess().queries(),
        new AttachmentSearch(at.panel().db().store(), Optional.of(FILES.keys())));
  }

  private static String fullBundle(SearchScenario at, Selection selection) {
    return readingFiles(at)
        .bundle(at.manager(), selection, at.attachments())
        .orElseThrow()
        .documents()
        .toString();
  }

  @Test
  void has_extracts_with_any_detail_that_is_the_requesters_alone(TestStore db) throws IOException {
    SearchScenario at = SearchScenario.on(db);
    family(at);
    List<String> his = List.of("Dean was unwell.", "A nurse called at Medlar Street.");
    List<String> others =
        List.of(
            "Oscar Hartwell has asthma.",
            "The Hartwell twins moved.",
            "Leanne has a new job.",
            "The dean of the college wrote.");
    Stream.concat(his.stream(), others.stream()).forEach(note -> shareNote(at, note));
    at.attach(new AttachmentTarget.InCase(at.reference()), "clinic.txt", "Dean came late.");
    at.attach(new AttachmentTarget.InCase(at.reference()), "school.txt", "Oscar came late.");
    Selection selection = extractsFor(at, "Dean Hartwell");

    assertThat(fullBundle(at, selection))
        .contains(his)
        .contains("clinic.txt", "He asked about the funeral.")
        .doesNotContain(others)
        .doesNotContain("school.txt");
    assertThat(
            readingFiles(at)
                .search(at.manager(), selection.query(), 1)
                .orElseThrow()
                .results()
                .rows()
                .toString())
        .contains(his)
        .contains("clinic.txt")
        .doesNotContain(others);
    assertThat(fullBundle(at, extractsFor(at, "Hartwell"))).doesNotContain(his);
    RecordId id = new RecordId(RecordId.Kind.CASE, at.reference());
    assertThat(
            fullBundle(
                at,
                new Selection(
                    selection.query(),
                    selection.records(),
                    Set.of(),
                    Map.of(id, Selection.NOBODY),
                    Map.of())))
        .doesNotContain(his);
  }

  @Test
  void has_what_other_records_say_of_the_requesters_house_but_not_of_their_first_name(
      TestStore db) {
    SearchScenario at = SearchScenario.on(db);
    family(at);
    String neighbour = at.refer("Kit Hawthorn", "Kit was found at 8 Medlar Street.");
    at.refer("Jo Li", "Her uncle Dean lives in Medlar Street.");
    PersonQuery query = new PersonQuery(List.of("Dean Hartwell"), Optional.empty());

    assertThat(
            at.casework()
                .subjectAccess()
                .search(at.manager(), query, 1)
                .orElseThrow()
                .results()
                .rows())
        .extracting(result -> result.id().key())
        .containsExactlyInAnyOrder(at.reference(), neighbour);
  }

  @Test
  void has_an_index_that_claims_no_whole_record_and_counts_files_whose_names_are_held_back(
      TestStore db) throws IOException {
    SearchScenario at = SearchScenario.on(db);
    Request request = request(family(at), "Dean Hartwell");
    at.attach(new AttachmentTarget.InCase(at.reference()), "Whitby surgery.txt", "A letter.");

    assertThat(request.asChosen(request.selection(Optional.of(FATHER), Map.of())))
        .contains("The parts that can be shared", "Left out: redact by hand")
        .doesNotContain("Whole record", "Whitby");
    assertThat(request.full(at)).contains("Whole record", "Whitby surgery.txt");
  }
}
