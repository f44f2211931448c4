package org.candour.application.cases.returns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.persistence.TestStore.FILES;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.RestrictableReturn;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.copies.Copy;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.cases.papers.AgencyReplies;
import org.candour.application.cases.papers.AgencyReply;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.ReturnUploadCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.files.FileRepository;
import org.candour.application.meetings.packs.PackPdfGenerator;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.meetings.packs.PackWorkTrigger;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.erasure.ErasureService;
import org.candour.application.reviews.reports.ReportBox;
import org.candour.application.reviews.reports.ReportFixture;
import org.candour.application.reviews.reports.ReportSection;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.reports.ReportBoxIds;
import org.candour.engine.validation.Journal;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Uploading a return")
class ReturnUploadTest {
  private static final String SECRET = "A neighbour is our source.";

  /**
   * The council has been asked. The clerk and the head work there, and the nurse is on the panel.
   */
  private record Asked(PanelFixture panel, Framework framework, ReturnLocator at) {
    static Asked on(TestStore db, boolean approval) {
      return on(db, PathwayFixtures.withCompulsoryNote(approval));
    }

    static Asked on(TestStore db, ReviewType type) {
      PanelFixture panel = PanelFixture.appointed(db);
      String reference = DecidedCase.referred(panel);
      panel.onCase("manager", reference, Commands.nameAgencies("police", "council"));
      for (String person : List.of("clerk", "head")) {
        panel.appoint(person, "council", "agency", Optional.empty());
        panel.changeAccess(
            "manager",
            reference,
            new AccessCommand.AddRepresentative(new PersonId(person), "council", false));
      }
      return new Asked(
          panel,
          Northshire.version(1, LocalDate.of(2026, 1, 1), type),
          new ReturnLocator(reference, "review-1", "returns", "council"));
    }

    ReferenceDataCache cache() {
      return panel.db().cache(framework);
    }

    Casework casework() {
      return new Casework(panel.db().store(), cache(), panel::now, FILES);
    }

    ReturnUploadService uploads() {
      return new ReturnUploadService(panel.db().store(), cache(), panel::now, FILES);
    }

    ReturnView view(String person) {
      return uploads().view(panel.user(person), at).orElseThrow();
    }

    ReturnUpload upload(String person, String name, byte[] file) throws IOException {
      return done(
          uploads().upload(view(person), new IncomingFile(name, new ByteArrayInputStream(file))));
    }

    ReturnUpload uploadForm(String person) throws IOException {
      return upload(
          person,
          "Form.docx",
          FilledForm.of(WordForm.of(view(person))).answer("Intelligence", SECRET).bytes());
    }

    ReturnUpload uploadLetter(String person) throws IOException {
      return upload(person, "Letter.txt", "Dear panel.".getBytes(StandardCharsets.UTF_8));
    }

    Outcome<ReturnLocator> save(ReturnUpload upload, String... restricted) {
      return save(upload, Optional.empty(), restricted);
    }

    Outcome<ReturnLocator> save(
        ReturnUpload upload, Optional<LocalDate> received, String... restricted) {
      ReturnView view = upload.view();
      return uploads()
          .save(
              view,
              new ReturnUploadCommand.UploadReturn(
                  at.review(),
                  at.step(),
                  at.agency(),
                  upload.file().token(),
                  Optional.of("Priya Nair").filter(name -> view.isOnBehalf()),
                  received,
                  upload.response(),
                  upload.reading().values(),
                  Set.of(restricted),
                  false,
                  view.colleagues().stream()
                      .map(ReturnView.Colleague::person)
                      .filter(new PersonId("head")::equals)
                      .findFirst()),
              CommandOptions.now());
    }

    Outcome<ReturnLocator> execute(String person, ReturnCommand command) {
      return casework()
          .returns()
          .execute(panel.user(person), at.reference(), command, CommandOptions.now());
    }

    CaseReturns returns(String person) {
      return casework().returns().all(panel.user(person), at.reference()).orElseThrow();
    }

    List<String> files(String person) {
      return returns(person).files().stream().map(FileView::name).toList();
    }

    ReceivedReturn received(String person) {
      CaseReturns returns = returns(person);
      return returns.find(at.review(), at.step(), at.agency()).flatMap(returns::read).orElseThrow();
    }

    PackTarget packTarget() {
      return new PackTarget.OfReview(at.reference(), at.review());
    }

    PackService packs() {
      return new PackService(panel.db().store(), cache(), panel::now, FILES, new PackWorkTrigger());
    }

    String pack(String person) throws IOException {
      PackTarget target = packTarget();
      PackService packs = packs();
      done(packs.make(panel.user(person), target));
      new PackPdfGenerator(panel.db().store(), cache(), panel::now, FILES, new PackWorkTrigger())
          .run("node", true);
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      packs.open(panel.user(person), target, 1).orElseThrow().content().writeTo(file);
      try (PDDocument pdf = Loader.loadPDF(file.toByteArray())) {
        return new PDFTextStripper().getText(pdf);
      }
    }
  }

  private static List<AgencyReply> replies(Asked asked) {
    CaseView view =
        asked
            .casework()
            .cases()
            .view(asked.panel().user("manager"), asked.at().reference())
            .orElseThrow();
    return AgencyReplies.of(view, view.assessment().reviews().get(0), Journal.of(view.history()))
        .get(0)
        .replies();
  }

  @Test
  void gives_a_paper_every_agency_that_was_asked_with_what_it_sent(TestStore db)
      throws IOException {
    Asked asked = Asked.on(db, false);
    assertThat(replies(asked))
        .allMatch(reply -> reply.day().isPresent() || reply.kind() == AgencyReply.Kind.NOTHING)
        .extracting(reply -> reply.agency() + " " + reply.kind())
        .containsExactlyInAnyOrder("council NOTHING", "police ANSWERS");

    done(asked.save(asked.uploadLetter("manager")));

    assertThat(replies(asked))
        .extracting(reply -> reply.agency() + " " + reply.kind())
        .containsExactlyInAnyOrder("council ONLY_A_FILE", "police ANSWERS");
  }

  @Test
  void is_named_in_the_pack_if_it_is_only_a_file(TestStore db) throws IOException {
    Asked asked = Asked.on(db, PathwayFixtures.withCompulsoryNote(false));
    done(asked.save(asked.uploadLetter("manager")));

    assertThat(asked.pack("manager"))
        .contains("This return was sent as the file “Letter.txt”.", "Page 1 says");
    assertThat(
            asked
                .packs()
                .view(asked.panel().user("manager"), asked.packTarget(), 1)
                .orElseThrow()
                .parts())
        .filteredOn(part -> part.title().equals("Return from Northshire Council"))
        .singleElement()
        .satisfies(part -> assertThat(part.passages().toString()).contains("Page 1 says"))
        .satisfies(
            part ->
                assertThat(part.onScreen().toString())
                    .contains("“Letter.txt”.")
                    .doesNotContain("Page 1"));
  }

  @Test
  void gives_a_letter_a_box_in_the_report_with_its_file(TestStore db) throws IOException {
    ReviewType plain = PathwayFixtures.withCompulsoryNote(false);
    Asked asked =
        Asked.on(db, ReportFixture.policy(plain, List.of()).pathway(plain.id()).orElseThrow());
    done(asked.save(asked.uploadLetter("manager")));

    ReportSection agencies =
        asked
            .casework()
            .reports()
            .view(asked.panel().user("manager"), asked.at().reference(), "review-1")
            .flatMap(report -> report.section("agencies"))
            .orElseThrow();

    assertThat(agencies.boxes().others())
        .filteredOn(ReportBox::awaitsAuthor)
        .singleElement()
        .matches(
            box -> box.id().equals(ReportBoxIds.ofAgency("council")) && box.files().size() == 1);
    assertThat(agencies.passages()).asString().contains("Replied with a document");
  }

  @Test
  void records_nothing_until_it_is_saved_and_then_only_once(TestStore db) throws IOException {
    Asked asked = Asked.on(db, false);
    ReturnUpload upload = asked.uploadForm("manager");
    ReturnUpload second = asked.uploadLetter("clerk");
    assertThat(asked.save(upload, Optional.of(LocalDate.of(2020, 1, 1))))
        .asString()
        .contains("cannot be before");
    assertThat(asked.files("manager")).isEmpty();

    done(asked.save(upload));

    ReceivedReturn received = asked.received("nurse");
    assertThat(received.answers())
        .extracting(ReceivedReturn.Answer::text)
        .containsExactly("Not answered", SECRET);
    assertThat(received.entry().event().answers()).containsOnlyKeys("intelligence");
    assertThat(received.provenance())
        .startsWith("Sent by Priya Nair on")
        .endsWith("uploaded by manager.");
    assertThat(asked.save(second)).asString().contains("already been received");
    assertThat(asked.files("nurse")).containsExactly("Form.docx");
    assertThat(asked.pack("manager"))
        .contains("Not answered", "Form.docx", "Its answers are printed")
        .doesNotContain("Return form for");
  }

  @Test
  void holds_a_file_for_one_person_and_one_return_until_it_is_cleared_away(TestStore db)
      throws IOException {
    Asked asked = Asked.on(db, false);
    ReturnUploadService uploads = asked.uploads();
    ReturnUpload upload = asked.uploadLetter("manager");
    String token = upload.file().token();
    ReturnLocator police =
        new ReturnLocator(asked.at().reference(), "review-1", "returns", "police");

    assertThat(uploads.view(asked.panel().user("nurse"), asked.at())).isEmpty();
    assertThat(uploads.view(asked.panel().user("clerk"), police)).isEmpty();
    assertThat(uploads.original(upload.view(), token)).isPresent();
    assertThat(uploads.original(asked.view("clerk"), token)).isEmpty();
    assertThat(
            uploads.original(
                uploads.view(asked.panel().user("manager"), police).orElseThrow(), token))
        .isEmpty();

    db.run(
        tx ->
            tx.repository(FileRepository.class)
                .removable(db.here(), asked.panel().now().plusSeconds(1), 10)
                .forEach(row -> tx.repository(FileRepository.class).remove(db.here(), row.id())));
    assertThat(asked.save(upload)).asString().contains("no longer available");
  }

  @Test
  void restricts_the_original_with_any_of_its_answers(TestStore db) throws IOException {
    Asked asked = Asked.on(db, false);
    done(asked.save(asked.uploadForm("clerk"), "intelligence"));
    new RestrictableReturn(asked.panel(), asked.framework(), asked.at().reference())
        .grantAccess("auditor");

    assertThat(asked.files("nurse")).containsExactly("RESTRICTED - Form.docx");
    assertThat(asked.files("auditor")).isEmpty();
    assertThat(asked.received("auditor").answers())
        .extracting(ReceivedReturn.Answer::text)
        .containsExactly("The agency has restricted this answer.");
  }

  @Test
  void lists_the_original_when_an_answer_is_erased_and_can_erase_everything(TestStore db)
      throws IOException {
    Asked asked = Asked.on(db, false);
    done(asked.save(asked.uploadForm("manager")));
    ErasureService erasure = asked.casework().erasure();
    TenantUser manager = asked.panel().user("manager");
    ErasureScope scope = new ErasureScope.Case(asked.at().reference());
    long sent = asked.received("manager").entry().sequence();
    ErasureCommand.Erase.Answer answer = new ErasureCommand.Erase.Answer(sent, "intelligence");

    assertThat(
            erasure
                .preview(manager, scope, new ErasureCommand.Erase(List.of(answer), "Wrong family."))
                .orElseThrow()
                .copies())
        .extracting(Copy::fate)
        .containsExactly(Copy.Fate.UPLOADED);

    done(
        asked
            .casework()
            .cases()
            .execute(
                manager,
                asked.at().reference(),
                new ErasureCommand.Erase(
                    List.of(
                        answer,
                        new ErasureCommand.Erase.Answer(
                            sent - 1, ReturnEvent.ReturnUploaded.SENDER),
                        new ErasureCommand.Erase.Answer(sent - 2, AttachedFile.NAME)),
                    "Wrong family."),
                CommandOptions.now()));
    assertThat(List.copyOf(asked.returns("manager").view().history()).toString())
        .doesNotContain("Priya", SECRET, "Form.docx");
    assertThat(asked.returns("manager").files())
        .extracting(FileView::state)
        .containsExactly(FileView.State.ERASED);
  }

  @Test
  void makes_the_file_the_document_that_was_asked_for_even_after_a_withdrawal(TestStore db)
      throws IOException {
    Asked asked = Asked.on(db, PathwayFixtures.withDocumentReturns());
    done(asked.save(asked.uploadLetter("clerk")));
    done(
        asked.execute("clerk", new ReturnCommand.WithdrawReturn("review-1", "returns", "council")));
    ReturnUpload review =
        asked.upload("manager", "Review.txt", "Our review.".getBytes(StandardCharsets.UTF_8));

    done(asked.save(review));

    assertThat(asked.received("nurse").answers().get(0).text()).contains(review.file().hash());
    assertThat(asked.files("nurse")).containsExactly("Review.txt");
  }

  @Test
  void withdraws_the_original_with_the_return(TestStore db) throws IOException {
    Asked asked = Asked.on(db, false);
    done(asked.save(asked.uploadLetter("manager")));
    assertThat(asked.received("clerk").answers()).isEmpty();

    done(
        asked.execute("clerk", new ReturnCommand.WithdrawReturn("review-1", "returns", "council")));

    assertThat(asked.files("nurse")).isEmpty();
    assertThat(
            asked.execute(
                "clerk",
                new ReturnCommand.SendReturn(
                    "review-1", "returns", "council", Optional.of("return"), Map.of(), Map.of())))
        .asString()
        .contains("has no answer");
  }

  @Test
  void waits_for_a_manager_who_has_seen_the_latest_file(TestStore db) throws IOException {
    Asked asked = Asked.on(db, true);
    done(asked.save(asked.uploadLetter("clerk")));
    ReturnCommand stale = approval(asked.view("head"));
    done(asked.save(asked.uploadLetter("clerk")));
    assertThat(asked.execute("head", stale)).isInstanceOf(Outcome.Changed.class);
    done(asked.save(asked.uploadForm("clerk")));

    assertThat(asked.files("nurse")).isEmpty();
    assertThat(asked.view("manager").saved()).isEmpty();
    assertThat(asked.execute("clerk", approval(asked.view("clerk"))))
        .isInstanceOf(Outcome.Refused.class);
    done(asked.execute("head", approval(asked.view("head"))));

    assertThat(asked.files("nurse")).containsExactly("Form.docx");
    assertThat(asked.received("nurse").answers())
        .extracting(ReceivedReturn.Answer::text)
        .contains(SECRET);
  }

  private static ReturnCommand approval(ReturnView view) {
    return new ReturnCommand.SendReturn(
        "review-1", "returns", "council", view.chosen(), view.answers(), view.seen());
  }

  @Test
  void can_still_be_checked_after_someone_else_has_saved_first(TestStore db) throws IOException {
    Asked asked = Asked.on(db, false);
    ReturnUpload second = asked.uploadForm("manager");
    done(asked.save(asked.uploadLetter("clerk")));

    ReturnUpload reopened =
        done(asked.uploads().reopen(asked.view("manager"), second.file().token()));
    assertThat(reopened.reading().values()).isNotEmpty().isEqualTo(second.reading().values());
    assertThat(asked.save(reopened).toString()).contains("already been received");
  }

  @Test
  void gives_its_file_the_sender_and_day_that_the_business_unit_recorded(TestStore db)
      throws IOException {
    Asked then = Asked.on(db, false);
    LocalDate received = LondonTime.dayOf(then.panel().now()).plusDays(1);
    Asked asked =
        new Asked(
            new PanelFixture(db, then.panel().now().plus(Duration.ofDays(3))),
            then.framework(),
            then.at());

    done(asked.save(asked.uploadLetter("manager"), Optional.of(received)));

    assertThat(asked.returns("manager").files())
        .extracting(FileView::provenance)
        .containsExactly("Sent by Priya Nair on " + LondonTime.format(received));
  }

  @Test
  void gives_its_file_the_name_of_the_agencys_own_uploader(TestStore db) throws IOException {
    Asked asked = Asked.on(db, false);

    done(asked.save(asked.uploadLetter("clerk")));

    assertThat(asked.returns("manager").files())
        .extracting(FileView::provenance)
        .containsExactly(
            "Sent by clerk on " + LondonTime.format(LondonTime.dayOf(asked.panel().now())));
  }
}
