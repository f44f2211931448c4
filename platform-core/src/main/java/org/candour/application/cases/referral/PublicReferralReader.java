package org.candour.application.cases.referral;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.common.request.ListRows;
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
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;

/** Reads public referrals for a caller who may see the inbox. */
public record PublicReferralReader(RequestContext request) {
  private PublicReferralRepository referrals() {
    return request.tx().repository(PublicReferralRepository.class);
  }

  public List<PublicReferralRow> inStates(State... states) {
    return Arrays.stream(states)
        .flatMap(state -> referrals().inState(request.partnership(), state).stream())
        .toList();
  }

  /** Lists waiting referrals oldest first, and others newest first. */
  ReferralInbox inbox(ReferralInbox.Filter filter, int page) {
    Stream<PublicReferralRow> rows =
        switch (filter) {
          case WAITING -> inStates(State.WAITING).stream();
          case ACCEPTED -> inStates(State.ACCEPTED).stream();
          case DECLINED -> inStates(State.DECLINED, State.ERASED).stream();
          case DUE -> inStates(State.DECLINED).stream().filter(this::isDue);
          case HELD -> inStates(State.DECLINED).stream().filter(PublicReferralRow::held);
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
        ListRows.Page.of(items, page, PageOfCases.SIZE));
  }

  private boolean isDue(PublicReferralRow row) {
    return !row.held()
        && keptUntil(row).filter(LondonTime.dayOf(request.now())::isAfter).isPresent();
  }

  /** A declined referral is kept for as long as a case without a review. */
  private Optional<LocalDate> keptUntil(PublicReferralRow row) {
    return request
        .caller()
        .framework()
        .retention()
        .withoutReview()
        .filter(period -> row.state() == State.DECLINED)
        .map(period -> period.from(LondonTime.dayOf(row.decided().orElseThrow().at())));
  }

  ReferralInbox.Item item(PublicReferralRow row) {
    return new ReferralInbox.Item(
        row,
        framework(row)
            .pathway(row.type())
            .map(ReviewType::name)
            .orElseGet(() -> Sentence.ofId(row.type())),
        row.decided().map(decided -> nameOf(decided.by())),
        keptUntil(row));
  }

  private String nameOf(PersonId person) {
    return person.equals(Actor.SERVICE.person())
        ? "Candour"
        : PersonNames.nameOf(request.data().names(), person);
  }

  /**
   * Says who sent each of the referrals that is still held, by reference. The caller logs the
   * access.
   */
  Map<String, String> senders(List<ReferralInbox.Item> items) {
    Map<String, String> senders = new HashMap<>();
    for (ReferralInbox.Item item : items) {
      PublicReferralRow row = item.row();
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
    return request.data().history().version(row.framework()).orElse(request.caller().framework());
  }

  /** Reads one referral. The caller logs the access. */
  public Optional<PublicReferralView> view(String reference) {
    return referrals().find(request.partnership(), reference).map(this::view);
  }

  private PublicReferralView view(PublicReferralRow row) {
    Optional<PublicReferralRepository.Content> content =
        request.caller().canManageCases() || row.state() == State.DECLINED
            ? referrals().content(request.partnership(), row.reference())
            : Optional.empty();
    return new PublicReferralView(
        request.caller(),
        item(row),
        content.map(stored -> sent(row, stored)),
        content.map(PublicReferralRepository.Content::reason).orElse(""),
        row.decided()
            .flatMap(PublicReferralRow.Decided::caseId)
            .filter(request::hasAccess)
            .flatMap(id -> request.tx().cases().byId(request.partnership(), id))
            .map(CaseRow::reference),
        content.isPresent()
            && new PublicReferralNotifier(MailEnqueuer.of(request)).isUnreached(row.reference()));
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
