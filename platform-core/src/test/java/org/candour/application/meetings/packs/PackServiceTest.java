package org.candour.application.meetings.packs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.persistence.TestStore.FILES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.RestrictableReturn;
import org.candour.application.Siblings;
import org.candour.application.cases.access.AccessService;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileKeys;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.referral.SentReferral;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.AttendanceCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.FileCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PackCommand;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.store.LeaseRepository;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.meetings.files.FilesView;
import org.candour.application.meetings.packs.PackCopyRow.State;
import org.candour.application.meetings.packs.PackView.Part;
import org.candour.document.read.text.SampleFiles;
import org.candour.document.write.pdf.Booklet;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.PdfChecker;
import org.candour.document.write.pdf.PlainPassages;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.CaseAccessRules;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.PaperFixture;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.family.Family;
import org.candour.engine.protections.RestrictedWords;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.proof.ByteString;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The pack of a meeting or a review")
class PackServiceTest {

  /** The referral is visible to the panel, the business unit and the referrer. */
  private static final Framework RESTRICTED =
      Northshire.having(
          CaseAccessRules.notSet(),
          Map.of(
              "form",
              PaperFixture.of(
                  "form",
                  "Referral form",
                  Northshire.FIRST.reviews().get("rapid").rule(),
                  "rapid",
                  List.of(Paper.REFERRAL),
                  List.of(
                      new Paper.Access(
                          new Owner.OfBody("panel", "the Review Panel"),
                          Optional.empty(),
                          Optional.empty(),
                          Optional.empty())))));

  /** A case with a return and a participant from the council. */
  private record Fixture(PanelFixture panel, String reference, PackTarget of, Framework framework) {
    Fixture(PanelFixture panel, String reference, PackTarget of) {
      this(panel, reference, of, RESTRICTED);
    }

    /**
     * A case in which the council has sent a return that it can restrict, and an auditor has
     * access.
     */
    static Fixture withCouncilsReturn(TestStore db) {
      return withCouncilsReturn(db, RestrictableReturn.OPEN, RestrictableReturn.EVENT);
    }

    static Fixture withCouncilsReturn(TestStore db, String note, String event) {
      Fixture plain = on(db);
      Fixture fixture =
          new Fixture(
              plain.panel,
              plain.reference,
              plain.of,
              Northshire.version(
                  1, LocalDate.of(2026, 1, 1), PathwayFixtures.withRestrictableReturns()));
      fixture.council().send(note, event).grantAccess("auditor");
      return fixture;
    }

    RestrictableReturn council() {
      return new RestrictableReturn(panel, framework, reference);
    }

    static Fixture on(TestStore db) {
      PanelFixture panel = PanelFixture.appointed(db);
      panel.appoint("clerk", "council", "agency", Optional.empty());
      String reference = DecidedCase.referred(panel);
      panel.onCase("manager", reference, Commands.nameAgencies("police", "council"));
      panel.changeAccess(
          "manager",
          reference,
          new AccessCommand.AddRepresentative(panel.user("clerk").person(), "council", true));
      return new Fixture(panel, reference, new PackTarget.OfReview(reference, "review-1"));
    }

    /** Returns the fixture with its clock advanced by these minutes. */
    Fixture later(int minutes) {
      return new Fixture(panel.minutes(minutes), reference, of, framework);
    }

    /** A request can be made only by a person without access, so the contact is removed first. */
    void grantsAccess(String name) {
      PersonId person = panel.user(name).person();
      AccessService access = panel.casework().access();
      panel.changeAccess(
          "manager", reference, new AccessCommand.RemoveRepresentative(person, "council"));
      done(access.requestAccess(panel.user(name), reference, "An audit.", CommandOptions.now()));
      panel.changeAccess(
          "manager",
          reference,
          new AccessCommand.GrantAccess(person, LondonTime.dayOf(panel.now()).plusDays(7)));
    }

    PackService service() {
      return new PackService(
          panel.db().store(),
          panel.db().cache(framework),
          panel::now,
          FILES,
          new PackWorkTrigger());
    }

    void runBackgroundWork() {
      PackWorkTrigger trigger = new PackWorkTrigger();
      new PackPdfGenerator(
              panel.db().store(), panel.db().cache(framework), panel::now, FILES, trigger)
          .run("node", true);
    }

    PackListView makes() {
      PackListView view = done(service().make(panel.user("manager"), of));
      runBackgroundWork();
      return view;
    }

    void sends() {
      done(
          service()
              .send(
                  panel.user("manager"),
                  (PackTarget.OfMeeting) of,
                  new PackCommand.SendPack(Map.of()),
                  CommandOptions.now()));
      runBackgroundWork();
    }

    /** Chooses whether a file, which the person must still be able to see, goes in packs. */
    Outcome<FilesView> chooses(String person, String name, boolean included) {
      AttachmentService files =
          new AttachmentService(panel.db().store(), panel.db().cache(framework), panel::now, FILES);
      long file =
          files
              .list(panel.user(person), new AttachmentTarget.InCase(reference))
              .orElseThrow()
              .files()
              .stream()
              .filter(found -> found.name().equals(name))
              .findFirst()
              .orElseThrow()
              .sequence();
      return files.chooseForPacks(
          panel.user(person),
          reference,
          new FileCommand.ChooseFileForPacks(file, included),
          CommandOptions.now());
    }

    void addsRelative(String name, String relationship) {
      panel.onCase("manager", reference, Commands.addRelative(name, relationship));
    }

    PackView seenBy(String person, int number) {
      return service().view(panel.user(person), of, number).orElseThrow();
    }

    Part part(String person, String title) {
      return seenBy(person, 1).parts().stream()
          .filter(part -> part.title().contains(title))
          .findFirst()
          .orElseThrow();
    }

    byte[] file(String person, int number) throws IOException {
      if (service().open(panel.user(person), of, number).isEmpty()) {
        service().requestPdf(panel.user(person), of, number);
        runBackgroundWork();
      }
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      service().open(panel.user(person), of, number).orElseThrow().content().writeTo(out);
      return out.toByteArray();
    }

    String text(String person, int number, int from, int to) throws IOException {
      try (PDDocument pdf = Loader.loadPDF(file(person, number))) {
        PDFTextStripper text = new PDFTextStripper();
        text.setStartPage(from);
        text.setEndPage(to);
        return text.getText(pdf);
      }
    }

    void names(String name) {
      panel.onCase(
          "manager",
          reference,
          new ReviewCommand.RecordFacts(Map.of("name", new Value.Text(name))));
    }

    void attaches(String name) throws IOException {
      attaches(name, 2);
    }

    void attaches(String name, int pages) throws IOException {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      try (PDDocument pdf = new PDDocument()) {
        for (int page = 0; page < pages; page++) {
          pdf.addPage(new PDPage());
        }
        pdf.save(out);
      }
      attaches(name, out.toByteArray());
    }

    void attaches(String name, byte[] content) throws IOException {
      done(
          new AttachmentService(panel.db().store(), panel.db().cache(), panel::now, FILES)
              .attach(
                  panel.user("manager"),
                  new AttachmentTarget.InCase(reference),
                  new IncomingFile(name, new ByteArrayInputStream(content)),
                  CommandOptions.now()));
    }
  }

  @Test
  void has_a_summary_its_files_in_order_and_the_same_numbers_on_its_page_and_in_its_pdf(
      TestStore db) throws IOException {
    Fixture ground = Fixture.on(db);
    ground.attaches("Scan.pdf");
    ground.attaches("Notes.pdf");
    ground.makes();
    PackView pack = ground.seenBy("manager", 1);
    assertEquals(State.MADE, pack.file().orElseThrow().state());
    Part referral = ground.part("manager", "Referral");
    int first = referral.place().first();
    assertTrue(ground.text("manager", 1, first, first).contains("A fall."));
    Part notes = ground.part("manager", "Notes.pdf");
    assertEquals(2, notes.place().pages());
    assertEquals(pack.pages(), notes.place().first() + 1);
    assertTrue(
        ground.text("manager", 1, pack.pages(), pack.pages()).contains("Notes.pdf, page 2 of 2"));

    assertEquals(ground.part("manager", "Scan.pdf").place().first() + 2, notes.place().first());

    int page = ground.part("manager", "Return from Northshire Police").place().first();
    assertThat(summaries(pack))
        .contains(
            "and 1 replied (page " + page + ")",
            "No return had been received from Northshire Council");
    assertThat(ground.text("manager", 1, 1, 1))
        .contains("Case summary 2", "Return from Northshire Police " + page)
        .doesNotContain("A fall.");
    assertThat(ground.text("manager", 1, 2, 2))
        .contains("is asked to choose one", "(page " + page + ")");

    assertThat(words(pack.cover().passages())).contains("read the pack online");
    assertThat(
            words(pack.cover().onScreen())
                + words(ground.part("manager", "Case summary").onScreen()))
        .contains("Do not forward it.", "Return from Northshire Police", "and 1 replied.")
        .doesNotContainIgnoringCase("page")
        .doesNotContain("online");
    assertThat(pack.cover().onScreen().stream().filter(Passage.Table.class::isInstance))
        .flatMap(table -> ((Passage.Table) table).layout().rows())
        .flatMap(row -> row.cells())
        .filteredOn(cell -> cell.text().equals("Attachment: Notes.pdf"))
        .singleElement()
        .satisfies(cell -> assertThat(cell.part()).hasValue(pack.parts().indexOf(notes)));
  }

  private static String words(List<Passage> passages) {
    return passages.stream().flatMap(PlainPassages::texts).collect(Collectors.joining("\n"));
  }

  private static String summaries(PackView pack) {
    return words(
        pack.parts().stream()
            .filter(Part::isSummary)
            .flatMap(part -> part.passages().stream())
            .toList());
  }

  @Test
  void lists_a_file_that_it_cannot_print_with_the_reason(TestStore db) throws IOException {
    Fixture ground = Fixture.on(db);
    ground.attaches("Long.pdf", 501);
    ground.makes();

    assertThat(ground.text("manager", 1, 1, 1))
        .contains("Attachment: Long.pdf", "Not printed. It has too many pages.");
  }

  @Test
  void prints_a_referral_with_the_answers_that_became_case_details(TestStore db) {
    Fixture ground = Fixture.on(db);
    ground.makes();
    List<SentReferral.Part> page =
        SentReferral.of(ground.panel().view("manager", ground.reference()).referrals().all().get(0))
            .partsToCirculate();

    assertThat(page).extracting(SentReferral.Part::title).contains("Case details");
    assertThat(words(ground.part("manager", "Referral from").passages()))
        .contains(
            page.stream()
                .filter(
                    part ->
                        part.topic() == SentReferral.Topic.CASE
                            || part.topic() == SentReferral.Topic.REFERRAL)
                .flatMap(part -> part.answers().stream())
                .map(answer -> answer.label() + "\n" + LondonTime.shorten(answer.answer()))
                .toList());
  }

  @Test
  void keeps_the_extract_of_a_referral_for_which_its_pages_were_laid_out(TestStore db) {
    Fixture ground = Fixture.on(db);
    ground.makes();
    String subject = ground.panel().view("manager", ground.reference()).id();
    db.get(
        tx -> {
          PackRepository packs = tx.repository(PackRepository.class);
          PackRow row = packs.of(db.here(), subject, ground.of().about()).get(0);
          String layout = row.layout().orElseThrow().utf8().replace(".whole", "");
          return packs.saveLayout(db.here(), row, ByteString.utf8(layout));
        });

    assertThat(ground.part("manager", "Referral from").passages().toString())
        .contains("A fall.")
        .doesNotContain("What the referrer said");
  }

  @Test
  void has_every_referral_for_the_readers_of_the_first(TestStore db) {
    Fixture ground = Fixture.on(db);
    ground.panel().addReferral(ground.reference(), "Do not approach the mother.");
    ground.makes();
    ground.grantsAccess("clerk");

    assertThat(ground.part("manager", "Referral from Larch House").toString())
        .contains("Do not approach");

    assertThat(ground.seenBy("clerk", 1).toString()).doesNotContain("Do not approach");
  }

  @Test
  void has_the_name_and_genogram_as_they_were_and_no_name_in_its_title(TestStore db)
      throws IOException {
    Fixture ground = Fixture.on(db);
    ground.names("Łucja Example");
    ground.addsRelative("Maya Example", "mother");
    ground.makes();
    Fixture later = ground.later(10);
    later.names("Lucy Example");
    later.addsRelative("Finn Example", "father");

    PackView pack = later.seenBy("manager", 1);
    assertThat(summaries(pack)).contains("Łucja Example");
    assertThat(pack.cover().toString()).doesNotContain("Example");
    assertThat(pack.file()).as("the PDF is still current").isPresent();
    assertThat(later.text("manager", 1, 2, 2)).contains("Łucja Example");
    assertThat(later.part("manager", "Genogram").passages().toString())
        .contains("Maya")
        .doesNotContain("Finn");
  }

  @Test
  void shows_everybody_what_they_may_read_and_keeps_the_numbers(TestStore db) throws IOException {
    Fixture ground = Fixture.on(db);
    ground.makes();
    assertTrue(
        ground.service().view(ground.panel().user("clerk"), ground.of(), 1).isEmpty(),
        "an agency contact reads no pack");
    ground.grantsAccess("clerk");
    Part returned = ground.part("manager", "Return from Northshire Police");
    assertEquals(returned.place(), ground.part("clerk", "Return from Northshire Police").place());
    PackView clerk = ground.seenBy("clerk", 1);
    assertEquals(1, clerk.parts().stream().filter(part -> !part.shown()).count());
    assertTrue(clerk.file().isEmpty(), "the file of those who may read more is not theirs");
    String all = ground.text("clerk", 1, 1, 99);
    assertFalse(all.contains("A fall."), all);
    assertFalse(all.contains("Referral"), all);
    int page = returned.place().first();
    assertTrue(ground.text("clerk", 1, page, page).contains("Northshire Police"));
    assertTrue(ground.text("nurse", 1, 1, 99).contains("A fall."));
  }

  @Test
  void has_restricted_answers_and_files_for_those_who_decide_and_the_rest_for_others(TestStore db)
      throws IOException {
    Fixture ground = Fixture.withCouncilsReturn(db);
    AttachmentService attachments =
        new AttachmentService(db.store(), db.cache(ground.framework()), ground.panel()::now, FILES);
    RestrictableReturn council = ground.council();
    council.attach(attachments, "Letter.txt", "Dear panel.".getBytes(StandardCharsets.UTF_8));
    long file =
        council.attach(
            attachments, "Informant.txt", "The lodger told us.".getBytes(StandardCharsets.UTF_8));
    council.restrict(Set.of("intelligence", "events"), Set.of(file));
    ground.makes();

    assertThat(ground.text("nurse", 1, 1, 99))
        .contains(RestrictableReturn.SECRET, "Covert", "Intelligence (restricted")
        .contains("Letter.txt", "Informant.txt")
        .doesNotContain("is withheld");
    int page = ground.part("manager", "Return from Northshire Council").place().first();
    assertThat(ground.text("auditor", 1, 1, 99))
        .contains(RestrictableReturn.OPEN, "Part of this return is withheld", "(page " + page + ")")
        .contains("Letter.txt")
        .doesNotContain("neighbour", "Covert", "Informant", "lodger");
  }

  @Test
  void withholds_an_unsafe_address_even_from_a_copy_that_was_stored(TestStore db)
      throws IOException {
    Fixture ground = Fixture.withCouncilsReturn(db, "Now at 3 Quince Lane.", "Seen at OK1 2AB.");
    ground.attaches("3 Quince Lane.pdf");
    ground.council().restrict("intelligence");
    ground.makes();
    assertThat(ground.text("nurse", 1, 1, 99)).contains("Quince", "2AB");

    Fixture later = ground.later(10);
    Map<String, Value> mother =
        Map.of(
            "relationship",
            new Value.Choice("mother"),
            "address",
            new Value.Text("3 Quince Lane, OK1 2AB"),
            "do-not-contact",
            new Value.YesNo(true));
    later.panel().onCase("manager", later.reference(), new FamilyCommand.AddRelative(mother));

    assertThat(later.text("nurse", 1, 1, 99))
        .contains("Now at " + RestrictedWords.MARKER, RestrictableReturn.SECRET, "(page ")
        .doesNotContain("Quince", "2AB", "Part of this return");
  }

  @Test
  void masks_an_unsafe_address_in_an_attachment_or_holds_the_file_back(TestStore db)
      throws IOException {
    Fixture ground = Fixture.withCouncilsReturn(db);
    ground.attaches(
        "Strategy.txt", "She has moved to 3 Quince Lane.".getBytes(StandardCharsets.UTF_8));
    ground.attaches(
        "Visit.docx",
        SampleFiles.docx(SampleFiles.table(SampleFiles.tableRow("Seen at", "3 Quince Lane"))));
    ground.attaches("Letter.pdf", SampleFiles.pdf(SampleFiles.line("To 3 Quince Lane", 700)));
    ground.attaches("School.pdf", SampleFiles.pdf(SampleFiles.line("She walks up Mill Lane", 700)));
    ground.makes();
    assertThat(ground.text("nurse", 1, 1, 99)).contains("moved to 3 Quince", "To 3 Quince");

    Fixture later = ground.later(10);
    Map<String, Value> mother =
        Map.of(
            "relationship",
            new Value.Choice("mother"),
            "address",
            new Value.Text("3 Quince Lane, OK1 2AB"),
            "do-not-contact",
            new Value.YesNo(true));
    later.panel().onCase("manager", later.reference(), new FamilyCommand.AddRelative(mother));

    assertThat(later.text("nurse", 1, 1, 99))
        .contains("moved to " + RestrictedWords.MARKER, "Seen at", "She walks up Mill Lane")
        .doesNotContain("Quince");

    later.attaches("Late.pdf", SampleFiles.pdf(SampleFiles.line("From 3 Quince Lane", 700)));
    later.makes();
    assertThat(later.part("manager", "Late.pdf").place().unfit())
        .contains(Booklet.UnprintableReason.WITHHELD);
  }

  @Test
  void the_summary_gives_each_subjects_details_and_family(TestStore db) {
    Fixture plain = Fixture.on(db);
    Siblings siblings = Siblings.in(plain.panel(), RESTRICTED, plain.reference());
    Fixture ground =
        new Fixture(plain.panel(), plain.reference(), plain.of(), siblings.framework());
    ground.makes();

    assertThat(summaries(ground.seenBy("manager", 1)))
        .contains(
            "Evie Hartwell\nBorn 14 May 2023\nFamily: Oscar Hartwell (brother)",
            "Oscar Hartwell\nMale, born 3 September 2018");

    siblings.erase(Family.SUBJECT);
    assertThat(summaries(ground.seenBy("manager", 1)))
        .contains("Oscar Hartwell")
        .doesNotContain("Evie", "Name not known");
  }

  @Test
  void loses_what_is_restricted_after_it_was_built_from_every_copy_until_it_is_rebuilt(TestStore db)
      throws IOException {
    Fixture ground = Fixture.withCouncilsReturn(db);
    ground.council().restrict("intelligence");
    ground.makes();
    assertThat(ground.text("auditor", 1, 1, 99)).contains("Covert");

    Fixture later = ground.later(10);
    later.council().restrict("intelligence", "events");

    for (String reader : List.of("manager", "auditor")) {
      assertThat(later.text(reader, 1, 1, 99))
          .contains(RestrictableReturn.OPEN, "Part of this return is withheld")
          .doesNotContain("neighbour", "Covert");
    }
    later.makes();
    assertThat(later.text("manager", 1, 1, 99)).contains(RestrictableReturn.SECRET, "Covert");
  }

  @Test
  void is_rebuilt_until_it_is_sent_and_what_comes_later_is_late_papers(TestStore db)
      throws IOException {
    Fixture inCase = Fixture.on(db);
    PanelFixture panel = inCase.panel();
    MeetingView booked = done(panel.book(new AtInstant(PanelFixture.TEN), inCase.reference()));
    PackTarget.OfMeeting meeting = new PackTarget.OfMeeting("panel", booked.status().meeting());
    Fixture ground = new Fixture(panel, inCase.reference(), meeting);
    ground.makes();
    assertInstanceOf(Outcome.Refused.class, ground.service().make(panel.user("manager"), meeting));

    ground.later(5).names("Ann Corrected");
    assertThat(ground.later(6).makes().packs()).hasSize(1);
    assertThat(ground.later(6).text("manager", 1, 2, 2)).contains("Ann Corrected");

    ground.later(7).attaches("In time.pdf");
    ground.later(8).sends();
    PackView sent = ground.later(8).seenBy("manager", 1);
    assertThat(sent.last()).isEqualTo(1);
    assertThat(sent.parts()).extracting(Part::title).contains("In time.pdf");

    Fixture later = ground.later(10);
    later.attaches("Late.pdf");
    later.sends();
    assertEquals(sent.parts(), later.seenBy("manager", 1).parts());
    assertEquals(
        List.of("Case summary", "Late.pdf"),
        later.seenBy("manager", 2).parts().stream().map(Part::title).toList());
    assertTrue(later.text("manager", 2, 1, 1).contains("Late papers 1, page 1 of"));
  }

  @Test
  void omits_a_file_that_is_left_out_unless_it_was_already_sent(TestStore db) throws IOException {
    Fixture inCase = Fixture.on(db);
    PanelFixture panel = inCase.panel();
    MeetingView booked = done(panel.book(new AtInstant(PanelFixture.TEN), inCase.reference()));
    PackTarget.OfMeeting meeting = new PackTarget.OfMeeting("panel", booked.status().meeting());
    Fixture ground = new Fixture(panel, inCase.reference(), meeting);
    ground.attaches("Sent.pdf");
    ground.attaches("Private.pdf");
    ground.later(1).makes();
    assertInstanceOf(
        Outcome.Refused.class, ground.later(2).chooses("director", "Private.pdf", false));
    done(ground.later(2).chooses("manager", "Private.pdf", false));
    ground.later(3).sends();

    done(ground.later(4).chooses("manager", "Sent.pdf", false));
    assertThat(ground.later(5).seenBy("director", 1).parts())
        .extracting(Part::title)
        .contains("Sent.pdf")
        .doesNotContain("Private.pdf");
    assertInstanceOf(
        Outcome.Refused.class,
        ground.later(5).service().make(panel.user("manager"), meeting),
        "no late paper");

    done(ground.later(6).chooses("manager", "Private.pdf", true));
    ground.later(7).sends();
    assertThat(ground.later(7).seenBy("director", 2).parts())
        .extracting(Part::title)
        .contains("Private.pdf");
  }

  @Test
  void is_hidden_from_others_and_counts_as_read_once_a_member_opens_it(TestStore db) {
    Fixture ground = Fixture.on(db);
    ground.panel().holds("head", "schools");
    ground.makes();

    assertTrue(ground.service().list(ground.panel().user("head"), ground.of()).isEmpty());
    assertTrue(ground.service().view(ground.panel().user("head"), ground.of(), 1).isEmpty());
    assertTrue(ground.service().open(ground.panel().user("head"), ground.of(), 1).isEmpty());
    assertInstanceOf(
        Outcome.NotFound.class, ground.service().make(ground.panel().user("head"), ground.of()));
    assertInstanceOf(
        Outcome.Refused.class, ground.service().make(ground.panel().user("nurse"), ground.of()));

    ReturnLocator locator = new ReturnLocator(ground.reference(), "review-1", "returns", "police");
    assertTrue(read(ground, locator).isEmpty());
    ground.seenBy("nurse", 1);
    assertTrue(read(ground, locator).isPresent());
  }

  @Test
  void counts_as_read_for_a_user_who_only_downloads_its_pdf(TestStore db) {
    Fixture ground = Fixture.on(db);
    ground.makes();
    ReturnLocator locator = new ReturnLocator(ground.reference(), "review-1", "returns", "police");
    assertTrue(
        ground.service().requestPdf(ground.panel().user("nurse"), ground.of(), 1).isPresent());
    assertTrue(read(ground, locator).isPresent());
  }

  @Test
  void tells_the_panel_of_a_return_that_was_withdrawn_since(TestStore db) {
    Fixture ground = Fixture.on(db);
    ground.makes();
    PanelFixture later = ground.later(2).panel();
    ReturnCommand back = new ReturnCommand.WithdrawReturn("review-1", "returns", "police");
    done(
        later
            .casework()
            .returns()
            .execute(later.user("officer"), ground.reference(), back, CommandOptions.now()));
    assertEquals(
        "This was withdrawn after the pack was created.",
        words(ground.later(3).part("nurse", "Return from Northshire Police").passages())
            .lines()
            .reduce((first, last) -> last)
            .orElseThrow());
  }

  private static Optional<?> read(Fixture ground, ReturnLocator locator) {
    return ground
        .panel()
        .casework()
        .returns()
        .view(ground.panel().user("officer"), locator)
        .orElseThrow()
        .sent()
        .orElseThrow()
        .read();
  }

  @Test
  void is_made_again_without_what_was_erased(TestStore db) throws IOException {
    Fixture ground = Fixture.on(db);
    ground.makes();
    PackView before = ground.seenBy("manager", 1);
    ground
        .service()
        .note(
            ground.panel().user("nurse"),
            ground.of(),
            1,
            ground.part("nurse", "Referral").key(),
            "Ask about the fall.");
    assertEquals("Ask about the fall.", ground.part("nurse", "Referral").note());
    assertEquals("", ground.part("manager", "Referral").note());
    long sequence =
        ground.panel().view("manager", ground.reference()).referrals().all().get(0).sequence();
    ground
        .panel()
        .onCase(
            "manager",
            ground.reference(),
            Commands.erase(sequence, "summary", "The family asked."));
    assertTrue(ground.seenBy("manager", 1).file().isEmpty(), "no file repeats it");
    assertEquals("Ask about the fall.", ground.part("nurse", "Referral").note());
    assertFalse(ground.text("manager", 1, 1, 99).contains("A fall."));
    assertEquals(
        before.parts().stream().map(Part::place).toList(),
        ground.seenBy("manager", 1).parts().stream().map(Part::place).toList());
  }

  @Test
  void of_a_meeting_holds_its_agenda_and_each_of_its_cases(TestStore db) throws IOException {
    DecidedCase decided = DecidedCase.on(db);
    Fixture ground =
        new Fixture(
            decided.at(),
            decided.reference(),
            new PackTarget.OfMeeting("panel", decided.meeting()));
    ground.makes();
    PackView pack = ground.seenBy("nurse", 1);
    List<String> titles = pack.parts().stream().map(Part::title).toList();
    assertEquals("Agenda", titles.get(0));
    assertThat(words(pack.cover().passages()))
        .containsSubsequence(
            "Time", "Chair\ndirector", "To decide", "Agenda", "Case summary", "Invited");
    assertTrue(titles.contains("Referral from Northshire Police"), titles::toString);
    assertTrue(ground.text("nurse", 1, 1, 99).contains("A fall."));
    assertEquals(List.of(), PdfChecker.findings(ground.file("nurse", 1)));
  }

  @Test
  void says_why_it_failed_and_can_be_created_again(TestStore db) throws IOException {
    Fixture ground = Fixture.on(db);
    ground.attaches("Notes.pdf");
    done(ground.service().make(ground.panel().user("manager"), ground.of()));
    byte[] otherKey = new byte[32];
    Arrays.fill(otherKey, (byte) 1);

    new PackPdfGenerator(
            db.store(),
            db.cache(RESTRICTED),
            ground.panel()::now,
            FileStorageConfig.of(new FileKeys(ByteString.of(otherKey))),
            new PackWorkTrigger())
        .run("node", true);

    PackView.Progress failed = ground.seenBy("manager", 1).file().orElseThrow();
    assertThat(failed.state()).isEqualTo(State.FAILED);
    assertThat(failed.failure()).contains(PackFailure.STORAGE);
    ground.makes();
    assertThat(ground.seenBy("manager", 1).file().orElseThrow().percent()).isEqualTo(100);
  }

  @Test
  void a_partnership_gets_one_worker_and_does_not_hold_up_the_others(TestStore db) {
    Fixture busy = Fixture.on(db);
    Fixture other = Fixture.on(db.swapped());
    done(busy.service().make(busy.panel().user("manager"), busy.of()));
    String lease = "packs " + busy.panel().user("manager").partnership().value();
    db.repository(LeaseRepository.class).tryLease(lease, "another worker", Duration.ofMinutes(1));

    other.makes();

    assertThat(other.seenBy("manager", 1).file().orElseThrow().state()).isEqualTo(State.MADE);
    assertThat(busy.seenBy("manager", 1).file().orElseThrow().state()).isEqualTo(State.WAITS);
    db.repository(LeaseRepository.class).tryLease(lease, "another worker", Duration.ZERO);
    busy.runBackgroundWork();
    assertThat(busy.seenBy("manager", 1).file().orElseThrow().state()).isEqualTo(State.MADE);
  }

  @Test
  void of_a_meeting_with_several_cases_has_a_summary_for_each_and_names_who_is_due_to_chair(
      TestStore db) throws IOException {
    PanelFixture panel = PanelFixture.appointed(db);
    String meeting = done(panel.book(new AtInstant(PanelFixture.TEN))).status().meeting();
    PackTarget target = new PackTarget.OfMeeting("panel", meeting);
    for (String name : List.of("Ann First", "Ben Second")) {
      String reference = DecidedCase.referred(panel);
      panel.onCase(
          "manager",
          reference,
          new ReviewCommand.RecordFacts(
              Map.of(
                  "name", new Value.Text(name), "died", new Value.YesNo(name.startsWith("Ann")))));
      panel.execute(meeting, Commands.listItem(reference));
    }
    Fixture ground = new Fixture(panel, "", target);
    ground.makes();

    PackView pack = ground.seenBy("nurse", 1);
    assertThat(words(pack.cover().passages())).contains("inspector\ndirector");
    assertThat(ground.text("nurse", 1, 1, 1)).doesNotContain("Ann First", "Ben Second");
    List<Part> summaries = pack.parts().stream().filter(Part::isSummary).toList();
    int second = summaries.get(1).place().first();
    assertThat(second).isGreaterThan(3);
    assertThat(ground.text("nurse", 1, 2, 2))
        .contains("Ann First", "Item 1: case")
        .doesNotContain("Ben Second");
    assertThat(ground.text("nurse", 1, second, second)).contains("Ben Second", "Item 2: case");

    Fixture started = ground.later(5);
    started.panel().arrive(meeting, "director");
    started.panel().execute(meeting, new AttendanceCommand.TakeChair(new PersonId("director")));
    assertThat(started.service().open(panel.user("manager"), target, 1)).isPresent();
    assertThat(started.seenBy("nurse", 1).cover())
        .as("once it has started")
        .isEqualTo(pack.cover());
  }
}
