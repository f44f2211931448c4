package org.candour.deploy.simulation;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.ZipInputStream;
import org.candour.api.cases.CaseResponse;
import org.candour.api.work.worklist.CaseTasksResponse;
import org.candour.application.Casework;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.ChronologyDocuments;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.files.OpenedFile;
import org.candour.application.cases.returns.ReceivedReturn;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.WordForm;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.meetings.minutes.MinutesPaper;
import org.candour.application.meetings.packs.PackListView;
import org.candour.application.meetings.packs.PackService;
import org.candour.application.meetings.packs.PackTarget;
import org.candour.application.messaging.mail.MailItem;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.application.records.audittrail.CaseExportService;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.application.records.subjectaccess.BundlePreview;
import org.candour.application.records.subjectaccess.InclusionReason;
import org.candour.application.records.subjectaccess.PersonQuery;
import org.candour.application.records.subjectaccess.RecordId;
import org.candour.application.records.subjectaccess.Selection;
import org.candour.application.reviews.actions.ActionSearchCriteria;
import org.candour.application.reviews.actions.ActionView;
import org.candour.application.reviews.contacts.ContactLetter;
import org.candour.application.reviews.letters.Addressee;
import org.candour.application.work.home.CaseTaskList;
import org.candour.deploy.admin.InstallationFixture;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.family.FamilyMember;
import org.candour.proof.SigningKey;

/**
 * Reads everything that a person can get from a case, through the services and without HTTP or PDF.
 * The invariants compare two such readings. {@code ObservationsTest} fails for a new kind of
 * document.
 */
final class Observations {
  private final World world;
  private final Casework casework;
  private final CaseExportService exports;
  private final MailOutbox outbox;
  private final List<RenderedMail> sent = new ArrayList<>();

  Observations(World world, InstallationFixture installation) {
    this.world = world;
    this.casework = world.casework();
    Store store = installation.store();
    ReferenceDataCache cache = new ReferenceDataCache(InstallationFixture.TEXTS);
    TreeHeadSigner heads =
        new TreeHeadSigner(store, SigningKey.generate(), installation.headsFolder(), world.clock());
    this.exports = new CaseExportService(store, cache, world.clock(), heads);
    this.outbox = new MailOutbox(store, cache, world.clock());
  }

  /** Returns the text of each view and document that the person can get, by its name. */
  SortedMap<String, String> of(PersonId person, String reference) {
    SortedMap<String, String> texts = new TreeMap<>();
    read(person, reference).forEach((name, content) -> texts.put(name, content.toString()));
    return texts;
  }

  /** Returns the views and documents themselves. */
  Map<String, Object> read(PersonId person, String reference) {
    TenantUser user = world.cast().user(person);
    world.services().packGenerator().run("node", true); // a pack is empty until it is laid out
    Map<String, Object> seen = new HashMap<>();
    seen.put("task list", TaskList.read(world, user, reference));
    seen.put("emails", emailsTo(person));
    seen.put("action list", actionsListed(user, reference));
    casework
        .cases()
        .view(user, reference)
        .ifPresent(
            view -> {
              addViews(view, seen);
              seen.put("log", world.services().log().view(user, reference).orElseThrow().items());
              addReturns(user, view, seen);
              addLetters(user, view, seen);
              addPapers(user, view, seen);
              if (view.caller().inBusinessUnit()) {
                seen.put("redacted copy", redactedCopy(reference, Optional.empty()));
              }
            });
    exports
        .ofCase(user, reference)
        .ifPresent(export -> seen.put("export", unzipped(export.content().array())));
    return seen;
  }

  /** Returns the name and contents of each file in the case that the person can get. */
  String files(TenantUser user, String reference) {
    AttachmentService attachments = world.services().attachments();
    AttachmentTarget target = new AttachmentTarget.InCase(reference);
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      for (FileView file :
          attachments.list(user, target).map(list -> list.files()).orElse(List.of())) {
        text.writeBytes(file.name().getBytes(StandardCharsets.UTF_8));
        Optional<OpenedFile> opened = attachments.open(user, target, file.id());
        if (opened.isPresent()) {
          opened.get().writeTo(text);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString(StandardCharsets.UTF_8);
  }

  /** Returns the words by which the person's search finds the case. */
  List<String> foundBy(PersonId person, String reference, Collection<String> words) {
    return words.stream()
        .filter(
            word ->
                casework.lists().search(world.cast().user(person), word, 1).cases().rows().stream()
                    .anyMatch(row -> row.reference().equals(reference)))
        .toList();
  }

  private static void addViews(CaseView view, Map<String, Object> seen) {
    seen.put("title", view.title());
    seen.put("case", CaseResponse.of(view));
    seen.put("tasks", CaseTasksResponse.of(CaseTaskList.of(view)));
    seen.put("family", view.family());
    seen.put("actions", view.assessment().plan());
    seen.put("history", view.history().stream().map(view.formatter()::of).toList());
    seen.put("chronology", ChronologyDocuments.of(view).paper());
  }

  private void addReturns(TenantUser user, CaseView view, Map<String, Object> seen) {
    for (AgencyReturn asked : AgencyReturn.in(view.assessment())) {
      ReturnLocator locator =
          new ReturnLocator(
              view.reference(), asked.review().review(), asked.step().step().id(), asked.agency());
      String name = locator.review() + " " + locator.step() + " " + locator.agency();
      ReceivedReturn.of(view, asked, List.of())
          .ifPresent(received -> seen.put("return " + name, received.paper()));
      casework
          .returns()
          .view(user, locator)
          .ifPresent(
              request ->
                  seen.put(
                      "request " + name,
                      List.of(request.text(), request.answers(), WordForm.of(request).paper())));
      casework
          .letters()
          .request(user, locator)
          .ifPresent(letter -> seen.put("request letter " + name, letter));
    }
  }

  private void addLetters(TenantUser user, CaseView view, Map<String, Object> seen) {
    for (Addressee to : Addressee.all(view)) {
      String review = to.review().review();
      casework
          .letters()
          .write(user, view.reference(), review, to.kind(), to.key())
          .ifPresent(
              letter -> seen.put("letter " + review + " " + to.kind() + " " + to.agency(), letter));
    }
    if (casework.contacts().view(user, view.reference()).isEmpty()) {
      return;
    }
    for (FamilyMember member : view.family().members()) {
      for (ContactLetter kind : ContactLetter.values()) {
        casework
            .contacts()
            .letter(user, view.reference(), member.id(), kind)
            .ifPresent(letter -> seen.put("family letter " + kind + " " + member.id(), letter));
      }
    }
  }

  private void addPapers(TenantUser user, CaseView view, Map<String, Object> seen) {
    for (ReviewStatus review : view.assessment().reviews()) {
      casework
          .reports()
          .paper(user, view.reference(), review.review())
          .ifPresent(report -> seen.put("report " + review.review(), report));
      addPacks(
          user,
          new PackTarget.OfReview(view.reference(), review.review()),
          "pack " + review.review(),
          seen);
    }
    for (CaseView.MeetingLink meeting : view.meetings()) {
      String name = meeting.step() + " " + meeting.startsAt().start();
      addPacks(
          user, new PackTarget.OfMeeting(meeting.body(), meeting.meeting()), "pack " + name, seen);
      world
          .minutes(user, meeting)
          .ifPresent(minutes -> seen.put("minutes " + name, MinutesPaper.of(minutes)));
    }
  }

  private void addPacks(TenantUser user, PackTarget target, String name, Map<String, Object> seen) {
    PackService packs = world.services().packs();
    for (PackListView.Line line :
        packs.list(user, target).map(PackListView::packs).orElse(List.of())) {
      packs
          .view(user, target, line.number())
          .ifPresent(
              pack -> {
                seen.put(name + " " + line.number() + " cover", pack.cover());
                seen.put(name + " " + line.number(), pack.parts());
              });
    }
  }

  private List<List<MailItem>> emailsTo(PersonId person) {
    PartnershipId partnership = world.framework().partnership();
    for (Optional<RenderedMail> next = outbox.next(partnership);
        next.isPresent();
        next = outbox.next(partnership)) {
      outbox.markSent(next.get());
      sent.add(next.get());
    }
    return sent.stream()
        .filter(mail -> mail.person().equals(person))
        .map(RenderedMail::items)
        .toList();
  }

  static String unzipped(byte[] archive) {
    StringBuilder text = new StringBuilder();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
      while (zip.getNextEntry() != null) {
        text.append(new String(zip.readAllBytes(), StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  /**
   * Returns the copy that the business unit would send to a member of the family, or to a stranger.
   */
  Map<String, ?> redactedCopy(String reference, Optional<FamilyMember> requester) {
    RecordId record = new RecordId(RecordId.Kind.CASE, reference);
    String name = requester.map(FamilyMember::displayName).orElse("Any Requester");
    Selection selection =
        new Selection(
            new PersonQuery(List.of(name), Optional.empty()),
            Map.of(record, Selection.Scope.WHOLE),
            Set.of(),
            Map.of(record, requester.map(FamilyMember::id).orElse(Selection.NOBODY)),
            Map.of());
    // Free text is included, so that only the search keeps protected words out of it.
    Map<String, InclusionReason> freeText =
        casework
            .subjectAccess()
            .preview(world.manager(), selection)
            .orElseThrow()
            .leftOut()
            .stream()
            .map(BundlePreview.LeftOut::id)
            .filter(id -> id.contains("/text-"))
            .collect(Collectors.toMap(id -> id, id -> InclusionReason.OWN_DATA));
    Selection withFreeText =
        new Selection(
            selection.query(), selection.records(), Set.of(), selection.requesters(), freeText);
    return casework
        .subjectAccess()
        .redactedCopy(world.manager(), withFreeText, List.of())
        .orElseThrow()
        .documents();
  }

  private List<ActionStatus> actionsListed(TenantUser user, String reference) {
    return casework.actions().listAll(user, ActionSearchCriteria.open()).stream()
        .filter(listed -> listed.reference().equals(reference))
        .map(ActionView::action)
        .toList();
  }
}
