package org.candour.application.cases.referral;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.referral.ReferralCodec;
import org.candour.application.common.referral.ReferralRetention;
import org.candour.application.common.referral.UnacceptedReferral;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.PageOfCases;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.common.store.referral.PublicReferralRow.State;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.PublicReferralNotifier;
import org.candour.domain.body.Actor;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.participants.AgencyStandIns;

/** Reads the public referrals that the caller can open. Any other seems not to exist. */
public record PublicReferralReader(RequestContext request, ReferralAccess access) {
  public PublicReferralReader(RequestContext request) {
    this(request, ReferralAccess.of(request));
  }

  private PublicReferralRepository referrals() {
    return request.repository(PublicReferralRepository.class);
  }

  public List<PublicReferralRow> inStates(State... states) {
    return access.readableBy(request.person(), states);
  }

  /** Lists waiting referrals oldest first, and others newest first. */
  ReferralInbox inbox(ReferralInbox.Filter filter, int page) {
    Stream<PublicReferralRow> rows =
        switch (filter) {
          case WAITING -> inStates(State.WAITING).stream();
          case ACCEPTED -> inStates(State.ACCEPTED).stream();
          case DECLINED -> inStates(State.DECLINED, State.ERASED).stream();
          case DUE ->
              inStates(State.DECLINED).stream().filter(new ReferralRetention(request)::isDue);
          case HELD ->
              inStates(State.WAITING, State.DECLINED).stream().filter(PublicReferralRow::held);
        };
    Comparator<PublicReferralRow> oldestFirst = Comparator.comparing(PublicReferralRow::received);
    List<ReferralInbox.Item> items =
        rows.sorted(filter == ReferralInbox.Filter.WAITING ? oldestFirst : oldestFirst.reversed())
            .map(this::item)
            .toList();
    return new ReferralInbox(
        request.caller(),
        OpenReferralForm.isOn(request.partnership(), request.data()),
        filter,
        ListRows.Page.of(items, page, PageOfCases.SIZE),
        filter == ReferralInbox.Filter.WAITING
            && new ReferralIntake(
                    request.partnership(), request.tx(), request.data(), request.now())
                .isFull());
  }

  ReferralInbox.Item item(PublicReferralRow row) {
    return new ReferralInbox.Item(
        row,
        framework(row)
            .pathway(row.type())
            .map(ReviewType::name)
            .orElseGet(() -> Sentence.ofId(row.type())),
        row.decided().map(decided -> nameOf(decided.by())),
        new ReferralRetention(request).status(row).until());
  }

  private String nameOf(PersonId person) {
    return person.equals(Actor.SERVICE.person()) ? "Candour" : request.data().nameOf(person);
  }

  /**
   * Says who sent each of the referrals that is still held, by reference. The caller logs the
   * access.
   */
  Map<String, String> senders(List<ReferralInbox.Item> items) {
    Map<String, String> senders = new HashMap<>();
    for (PublicReferralRow row :
        open(items.stream().map(item -> item.row().reference()).toList())) {
      referrals()
          .content(request.partnership(), row.reference())
          .map(
              content ->
                  new SentReferral(
                      ReferralCodec.read(content.answers()), framework(row), List.of()))
          .ifPresent(sent -> senders.put(row.reference(), sent.sender()));
    }
    return senders;
  }

  private Framework framework(PublicReferralRow row) {
    return request.data().history().version(row.framework()).orElse(request.framework());
  }

  /** Reads one referral. The caller logs the access. */
  public Optional<PublicReferralView> view(String reference) {
    return open(List.of(reference)).stream().findFirst().map(this::view);
  }

  List<PublicReferralRow> open(List<String> references) {
    return access.open(references, request.person());
  }

  /** Returns what is left for someone who has just closed a referral to themselves. */
  PublicReferralView closed(String reference) {
    return new PublicReferralView(
        request.caller(),
        item(referrals().find(request.partnership(), reference).orElseThrow()),
        Optional.empty(),
        "",
        Optional.empty(),
        false,
        List.of(),
        false,
        Optional.empty(),
        Set.of(),
        request.caller().framework());
  }

  private PublicReferralView view(PublicReferralRow row) {
    boolean stranded = access.isStranded(row);
    Optional<UnacceptedReferral> referral =
        access.readsAnswers(row, request.person())
            ? UnacceptedReferral.of(request, row)
            : Optional.empty();
    Optional<PublicReferralRepository.Content> content = referral.map(UnacceptedReferral::content);
    Optional<SentReferral> sent = content.map(stored -> sent(row, stored));
    return new PublicReferralView(
        request.caller(),
        item(row),
        sent,
        content.map(PublicReferralRepository.Content::reason).orElse(""),
        row.decided()
            .flatMap(PublicReferralRow.Decided::caseId)
            .filter(request::hasAccess)
            .flatMap(id -> request.caseById(id))
            .map(CaseRow::reference),
        content.isPresent()
            && new PublicReferralNotifier(MailEnqueuer.of(request)).isUnreached(row.reference()),
        referral
            .map(
                found ->
                    ReferralMember.all(
                        request, sent.orElseThrow(), found.people(), access.ownConflicts(row)))
            .orElse(List.of()),
        stranded,
        referral.flatMap(found -> found.erasureRefusal(request)),
        new AgencyStandIns(request.authority()).agenciesWithContacts(),
        request
            .data()
            .history()
            .on(LondonTime.dayOf(row.received()))
            .orElse(request.caller().framework()));
  }

  private SentReferral sent(PublicReferralRow row, PublicReferralRepository.Content content) {
    return new SentReferral(
        ReferralCodec.read(content.answers()),
        framework(row),
        content.files().stream()
            .map(file -> ReferralFileStore.view(request, file, row.received()))
            .toList());
  }
}
