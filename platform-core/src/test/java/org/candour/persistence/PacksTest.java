package org.candour.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.persistence.SaidOfAMeetingLaterTest.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.text.PDFTextStripper;
import org.candour.casework.access.AccessService;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.command.Terms;
import org.candour.casework.files.Attachments;
import org.candour.casework.files.FileKeys;
import org.candour.casework.files.SentFile;
import org.candour.casework.files.Vault;
import org.candour.casework.files.Where;
import org.candour.casework.packs.PackDesk;
import org.candour.casework.packs.PackErrands;
import org.candour.casework.packs.PackMaker;
import org.candour.casework.packs.PackOf;
import org.candour.casework.packs.PackView;
import org.candour.casework.packs.PackView.Part;
import org.candour.casework.packs.PacksView;
import org.candour.casework.request.Policies;
import org.candour.casework.returns.ReturnAt;
import org.candour.casework.store.packs.PackCopyRow.State;
import org.candour.casework.store.packs.PackFailure;
import org.candour.engine.Northshire;
import org.candour.framework.Framework;
import org.candour.pathway.Access;
import org.candour.pathway.Owner;
import org.candour.pathway.Paper;
import org.candour.persistence.SaidOfAMeetingLaterTest.Decided;
import org.candour.persistence.SaidOfAMeetingLaterTest.Panel;
import org.candour.printing.Passage;
import org.candour.printing.PdfChecker;
import org.candour.proof.Octets;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("The pack of a meeting or a review")
class PacksTest {
  private static final Vault VAULT = Vault.of(new FileKeys(Octets.of(new byte[32])));

  /** The referral is visible to the panel, the business unit and the referrer. */
  private static final Framework RESTRICTED =
      Northshire.having(
          Access.notSet(),
          Map.of(
              "form",
              new Paper(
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
  private record Ground(Panel panel, String reference, PackOf of) {
    static Ground on(TestStore db) {
      Panel panel = Panel.appointed(db);
      panel.appoint("clerk", "council", "agency", Optional.empty());
      String reference = Decided.referred(panel);
      panel.onCase(
          "manager", reference, new Command.NameAgencies("review-1", Set.of("police", "council")));
      done(
          panel
              .casework()
              .access()
              .on(
                  panel.who("manager"),
                  reference,
                  new Command.TakePart(panel.who("clerk").person(), "council", true),
                  Terms.now()));
      return new Ground(panel, reference, new PackOf.OfReview(reference, "review-1"));
    }

    /** Returns the fixture with its clock advanced by these minutes. */
    Ground later(int minutes) {
      return new Ground(panel.minutes(minutes), reference, of);
    }

    /** A request can be made only by a person without access, so the contact is removed first. */
    void grantsAccess(String name) {
      PersonId person = panel.who(name).person();
      AccessService access = panel.casework().access();
      done(
          access.on(
              panel.who("manager"),
              reference,
              new Command.EndPart(person, "council"),
              Terms.now()));
      done(access.ask(panel.who(name), reference, "An audit.", Terms.now()));
      done(
          access.on(
              panel.who("manager"),
              reference,
              new Command.GiveAccess(person, Civil.dayOf(panel.now()).plusDays(7)),
              Terms.now()));
    }

    PackDesk desk() {
      return new PackDesk(
          panel.db().store(),
          new Policies(new InventedTexts(RESTRICTED)),
          panel::now,
          VAULT,
          new PackErrands());
    }

    void madeBehindThePages() {
      PackErrands errands = new PackErrands();
      new PackMaker(
              panel.db().store(),
              new Policies(new InventedTexts(RESTRICTED)),
              panel::now,
              VAULT,
              errands)
          .turn("node", true);
    }

    PacksView makes() {
      PacksView view = done(desk().make(panel.who("manager"), of));
      madeBehindThePages();
      return view;
    }

    PackView seenBy(String person, int number) {
      return desk().view(panel.who(person), of, number).orElseThrow();
    }

    Part part(String person, String title) {
      return seenBy(person, 1).parts().stream()
          .filter(part -> part.title().contains(title))
          .findFirst()
          .orElseThrow();
    }

    byte[] file(String person, int number) throws IOException {
      if (desk().open(panel.who(person), of, number).isEmpty()) {
        desk().ask(panel.who(person), of, number);
        madeBehindThePages();
      }
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      desk().open(panel.who(person), of, number).orElseThrow().content().writeTo(out);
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

    void attaches(String name) throws IOException {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      try (PDDocument pdf = new PDDocument()) {
        pdf.addPage(new PDPage());
        pdf.addPage(new PDPage());
        pdf.save(out);
      }
      done(
          new Attachments(panel.db().store(), new Policies(new InventedTexts()), panel::now, VAULT)
              .attach(
                  panel.who("manager"),
                  new Where.InCase(reference),
                  new SentFile(name, new ByteArrayInputStream(out.toByteArray())),
                  Terms.now()));
    }
  }

  @Test
  void has_the_same_numbers_on_its_page_and_in_its_file(TestStore db) throws IOException {
    Ground ground = Ground.on(db);
    ground.attaches("Notes.pdf");
    ground.makes();
    PackView pack = ground.seenBy("manager", 1);
    assertEquals(State.MADE, pack.file().orElseThrow().state());
    Part referral = ground.part("manager", "The referral");
    int first = referral.place().first();
    assertTrue(ground.text("manager", 1, first, first).contains("A fall."));
    Part notes = ground.part("manager", "Notes.pdf");
    assertEquals(2, notes.place().pages());
    assertEquals(pack.pages(), notes.place().first() + 1);
    assertTrue(
        ground.text("manager", 1, pack.pages(), pack.pages()).contains("Notes.pdf, page 2 of 2"));
  }

  @Test
  void has_files_in_the_order_in_which_they_were_attached(TestStore db) throws IOException {
    Ground ground = Ground.on(db);
    ground.attaches("Scan 1.pdf");
    ground.attaches("Scan 2.pdf");
    ground.makes();
    assertEquals(
        ground.part("manager", "Scan 1.pdf").place().first() + 2,
        ground.part("manager", "Scan 2.pdf").place().first());
  }

  @Test
  void shows_everybody_what_they_may_read_and_keeps_the_numbers(TestStore db) throws IOException {
    Ground ground = Ground.on(db);
    ground.makes();
    assertTrue(
        ground.desk().view(ground.panel().who("clerk"), ground.of(), 1).isEmpty(),
        "an agency contact reads no pack");
    ground.grantsAccess("clerk");
    Part returned = ground.part("manager", "Return what you hold");
    assertEquals(returned.place(), ground.part("clerk", "Return what you hold").place());
    PackView clerk = ground.seenBy("clerk", 1);
    assertEquals(1, clerk.parts().stream().filter(part -> !part.shown()).count());
    assertTrue(clerk.file().isEmpty(), "the file of those who may read more is not theirs");
    String all = ground.text("clerk", 1, 1, 99);
    assertFalse(all.contains("A fall."), all);
    assertFalse(all.contains("The referral"), all);
    int page = returned.place().first();
    assertTrue(ground.text("clerk", 1, page, page).contains("Return what you hold"));
    assertTrue(ground.text("nurse", 1, 1, 99).contains("A fall."));
  }

  @Test
  void is_not_there_for_others_and_made_by_the_business_unit_alone(TestStore db) {
    Ground ground = Ground.on(db);
    ground.panel().holds("head", "schools");
    ground.makes();
    assertTrue(ground.desk().list(ground.panel().who("head"), ground.of()).isEmpty());
    assertTrue(ground.desk().view(ground.panel().who("head"), ground.of(), 1).isEmpty());
    assertTrue(ground.desk().open(ground.panel().who("head"), ground.of(), 1).isEmpty());
    assertInstanceOf(
        Outcome.NotFound.class, ground.desk().make(ground.panel().who("head"), ground.of()));
    assertInstanceOf(
        Outcome.Refused.class, ground.desk().make(ground.panel().who("nurse"), ground.of()));
  }

  @Test
  void stays_as_it_was_made_and_what_comes_later_is_a_supplement(TestStore db) throws IOException {
    Ground ground = Ground.on(db);
    ground.makes();
    assertInstanceOf(
        Outcome.Refused.class, ground.desk().make(ground.panel().who("manager"), ground.of()));
    PackView before = ground.seenBy("manager", 1);
    Ground later = ground.later(10);
    later.attaches("Late.pdf");
    assertEquals(
        1, later.desk().list(later.panel().who("manager"), later.of()).orElseThrow().fresh());
    later.makes();
    assertEquals(before.parts(), later.seenBy("manager", 1).parts());
    PackView supplement = later.seenBy("manager", 2);
    assertEquals(List.of("Late.pdf"), supplement.parts().stream().map(Part::title).toList());
    assertTrue(later.text("manager", 2, 1, 1).contains("Supplement 1, page 1 of"));
  }

  @Test
  void counts_as_having_read_the_returns(TestStore db) {
    Ground ground = Ground.on(db);
    ground.makes();
    ReturnAt at = new ReturnAt(ground.reference(), "review-1", "returns", "police");
    assertTrue(read(ground, at).isEmpty());
    ground.seenBy("nurse", 1);
    assertTrue(read(ground, at).isPresent());
  }

  @Test
  void counts_as_read_also_for_whoever_only_asks_for_its_pdf(TestStore db) {
    Ground ground = Ground.on(db);
    ground.makes();
    ReturnAt at = new ReturnAt(ground.reference(), "review-1", "returns", "police");
    assertTrue(ground.desk().ask(ground.panel().who("nurse"), ground.of(), 1).isPresent());
    assertTrue(read(ground, at).isPresent());
  }

  @Test
  void tells_the_panel_of_a_return_that_was_taken_back_since(TestStore db) {
    Ground ground = Ground.on(db);
    ground.makes();
    Panel later = ground.later(2).panel();
    Command.OnReturn back = new Command.TakeBackReturn("review-1", "returns", "police");
    done(
        later.casework().returns().on(later.who("officer"), ground.reference(), back, Terms.now()));
    assertEquals(
        List.of(new Passage.Words("This was taken back after the pack was made.")),
        ground.later(3).part("nurse", "Return what you hold").passages());
  }

  private static Optional<?> read(Ground ground, ReturnAt at) {
    return ground
        .panel()
        .casework()
        .returns()
        .view(ground.panel().who("officer"), at)
        .orElseThrow()
        .sent()
        .orElseThrow()
        .read();
  }

  @Test
  void is_made_again_without_what_was_erased(TestStore db) throws IOException {
    Ground ground = Ground.on(db);
    ground.makes();
    PackView before = ground.seenBy("manager", 1);
    ground
        .desk()
        .note(
            ground.panel().who("nurse"),
            ground.of(),
            1,
            ground.part("nurse", "The referral").key(),
            "Ask about the fall.");
    assertEquals("Ask about the fall.", ground.part("nurse", "The referral").note());
    assertEquals("", ground.part("manager", "The referral").note());
    String key = ground.part("manager", "The referral").key();
    long place = Long.parseLong(key.substring(key.indexOf('/') + 1));
    done(
        ground
            .panel()
            .casework()
            .cases()
            .on(
                ground.panel().who("manager"),
                ground.reference(),
                new Command.Erase(
                    List.of(new Command.Erase.Answer(place, "summary")), "The family asked."),
                Terms.now()));
    assertTrue(ground.seenBy("manager", 1).file().isEmpty(), "no file repeats it");
    assertEquals("Ask about the fall.", ground.part("nurse", "The referral").note());
    assertFalse(ground.text("manager", 1, 1, 99).contains("A fall."));
    assertEquals(
        before.parts().stream().map(Part::place).toList(),
        ground.seenBy("manager", 1).parts().stream().map(Part::place).toList());
  }

  @Test
  void of_a_meeting_holds_its_agenda_and_each_of_its_cases(TestStore db) throws IOException {
    Decided decided = Decided.on(db);
    Ground ground =
        new Ground(
            decided.at(), decided.reference(), new PackOf.OfMeeting("panel", decided.meeting()));
    ground.makes();
    PackView pack = ground.seenBy("nurse", 1);
    List<String> titles = pack.parts().stream().map(Part::title).toList();
    assertEquals("Agenda", titles.get(0));
    assertTrue(titles.contains("Northshire Police: The referral"), titles::toString);
    assertTrue(ground.text("nurse", 1, 1, 99).contains("A fall."));
    assertEquals(List.of(), PdfChecker.findings(ground.file("nurse", 1)));
  }

  @Test
  void says_why_it_failed_and_can_be_created_again(TestStore db) throws IOException {
    Ground ground = Ground.on(db);
    ground.attaches("Notes.pdf");
    done(ground.desk().make(ground.panel().who("manager"), ground.of()));
    byte[] otherKey = new byte[32];
    Arrays.fill(otherKey, (byte) 1);

    new PackMaker(
            db.store(),
            new Policies(new InventedTexts(RESTRICTED)),
            ground.panel()::now,
            Vault.of(new FileKeys(Octets.of(otherKey))),
            new PackErrands())
        .turn("node", true);

    PackView.Making failed = ground.seenBy("manager", 1).file().orElseThrow();
    assertThat(failed.state()).isEqualTo(State.FAILED);
    assertThat(failed.failure()).contains(PackFailure.STORAGE);
    ground.makes();
    assertThat(ground.seenBy("manager", 1).file().orElseThrow().percent()).isEqualTo(100);
  }

  @Test
  void a_partnership_gets_one_worker_and_does_not_hold_up_the_others(TestStore db) {
    Ground busy = Ground.on(db);
    Ground other = Ground.on(new TestStore(db.server(), db.store(), db.there(), db.here()));
    done(busy.desk().make(busy.panel().who("manager"), busy.of()));
    String lease = "packs " + busy.panel().who("manager").partnership().value();
    db.store()
        .untilDone(tx -> tx.leases().tryLease(lease, "another worker", Duration.ofMinutes(1)));

    other.makes();

    assertThat(other.seenBy("manager", 1).file().orElseThrow().state()).isEqualTo(State.MADE);
    assertThat(busy.seenBy("manager", 1).file().orElseThrow().state()).isEqualTo(State.WAITS);
    db.store().untilDone(tx -> tx.leases().tryLease(lease, "another worker", Duration.ZERO));
    busy.madeBehindThePages();
    assertThat(busy.seenBy("manager", 1).file().orElseThrow().state()).isEqualTo(State.MADE);
  }
}
