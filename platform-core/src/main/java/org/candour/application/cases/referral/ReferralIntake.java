package org.candour.application.cases.referral;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.ReferrerEmailCheck;
import org.candour.application.cases.carriers.ConflictCarrier;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.referral.ReferralCodec;
import org.candour.application.common.referral.ReferralEvents;
import org.candour.application.common.referral.ReferralSource;
import org.candour.application.common.request.PartnershipData;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.RateLimitRepository;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.referral.PublicReferralRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.common.store.referral.ReferralFile;
import org.candour.application.common.store.reports.LetterheadRepository;
import org.candour.application.common.store.reports.LetterheadRow;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.PublicReferralNotifier;
import org.candour.application.messaging.mail.ReferralLimitNotifier;
import org.candour.domain.body.Actor;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.AtInstant;
import org.candour.domain.time.LondonTime;
import org.candour.engine.Engine;
import org.candour.engine.cases.PublicReferralRules;
import org.candour.engine.validation.Proposal;
import org.candour.engine.validation.Ruling;
import org.candour.proof.ByteString;

/** Validates and stores a public referral within a transaction. */
record ReferralIntake(PartnershipId partnership, Store.Tx tx, PartnershipData data, Instant now) {
  /** Bounds what a flood from many addresses can store. */
  static final int MAX_WAITING = 200;

  /** How many referrals a day may lead to emails to one address, in all partnerships together. */
  private static final int EMAILED_PER_DAY = 5;

  Framework framework() {
    return data.history().on(LondonTime.dayOf(now)).orElseThrow();
  }

  List<ReviewType> types() {
    return new PublicReferralRules(framework()).types(LondonTime.dayOf(now));
  }

  boolean isFull() {
    return waiting() >= MAX_WAITING;
  }

  private int waiting() {
    return tx.repository(PublicReferralRepository.class)
        .inState(partnership, PublicReferralRow.State.WAITING)
        .size();
  }

  LetterheadRow letterhead() {
    return tx.repository(LetterheadRepository.class)
        .find(partnership)
        .orElseGet(LetterheadRow::notSet);
  }

  /** Says whom to contact when the form cannot take a referral. */
  String otherWay() {
    LetterheadRow letterhead = letterhead();
    String details =
        Stream.of(letterhead.telephone(), letterhead.email())
            .filter(detail -> !detail.isBlank())
            .collect(Collectors.joining(" or "));
    return "To refer now, contact "
        + framework().name()
        + (details.isEmpty() ? " using the details on its website" : " on " + details)
        + ".";
  }

  /** Returns the referral, or rolls back with every reason against it. */
  ReferralCommand.Refer requireValid(ReferralCommand.Refer referral) {
    ReviewType type =
        types().stream()
            .filter(offered -> offered.id().equals(referral.type()))
            .findFirst()
            .orElseThrow(
                RollbackException.refusal(
                    Reason.input("type", "This form does not offer that type of review.")));
    // The engine's own message would suggest names from the directory.
    if (!referral.agency().isEmpty()
        && framework().policyAgencies().stream()
            .noneMatch(agency -> agency.id().equals(referral.agency()))) {
      throw RollbackException.refused(
          Reason.input("agency", "Select the agency making the referral."));
    }
    List<Reason> reasons = new ArrayList<>(Referrer.missing(referral.answers()));
    ReferrerEmailCheck.of(referral.answers()).ifPresent(reasons::add);
    new PublicReferralRules(framework()).refusal(type, referral.agency()).ifPresent(reasons::add);
    if (dryRun(referral) instanceof Ruling.Refused refused) {
      reasons.addAll(refused.reasons());
    }
    RollbackException.refuseIfAny(reasons);
    return referral;
  }

  /**
   * Asks whether the business unit could record it. A rule that yields to a reason is left for the
   * unit to weigh.
   */
  private Ruling dryRun(ReferralCommand.Refer referral) {
    Proposal proposal =
        new Proposal(
            ReferralEvents.of(referral),
            new AtInstant(now),
            now,
            new Actor(businessUnitMember(), ""),
            EntryBasis.ACT,
            Optional.of("For the business unit to decide"));
    return Engine.validate(data.asCaseFile(Ids.next(now), List.of()), proposal);
  }

  private PersonId businessUnitMember() {
    return data.authorityAt(now).businessUnitMembers().stream()
        .min(Comparator.comparing(PersonId::value))
        .orElseThrow(this::unavailable);
  }

  /** Stores a referral, or returns the receipt of an identical one. */
  ReferralReceipt save(ReferralCommand.Refer referral, List<ReferralFile> files) {
    PublicReferralRepository referrals = tx.repository(PublicReferralRepository.class);
    ByteString answers = ReferralCodec.write(referral);
    ByteString fingerprint = ReferralCodec.fingerprint(answers, files);
    Optional<PublicReferralRow> earlier = referrals.withFingerprint(partnership, fingerprint);
    if (earlier.isPresent()) {
      return ReferralReceipt.of(earlier.get().reference(), earlier.get().received(), false, files)
          .repeated();
    }
    if (isFull()) {
      throw unavailable();
    }
    Optional<String> email =
        Referrer.detail(referral.answers(), Referrer.EMAIL).filter(this::takeEmailToken);
    var row =
        new PublicReferralRow(
            newReference(now),
            referral.type(),
            framework().version(),
            now,
            PublicReferralRow.State.WAITING,
            false,
            Optional.empty());
    referrals.add(
        partnership,
        row,
        new PublicReferralRepository.Content(answers, files, ""),
        fingerprint,
        email);
    new ConflictCarrier(new ReferralSource(partnership, tx, data, now))
        .afterArrival(row.reference());
    new PublicReferralNotifier(new MailEnqueuer(partnership, tx, data, now))
        .received(row.reference(), businessUnitMember());
    new ReferralLimitNotifier(new MailEnqueuer(partnership, tx, data, now))
        .check(ReferralLimitNotifier.Limit.WAITING, waiting(), MAX_WAITING);
    return ReferralReceipt.of(row.reference(), now, email.isPresent(), files);
  }

  /** Case, dots and a "+tag" are ignored, because they often lead to the same mailbox. */
  private boolean takeEmailToken(String address) {
    String mailbox = address.toLowerCase(Locale.ROOT).replaceAll("\\+[^@]*|\\.", "");
    return tx.repository(RateLimitRepository.class)
        .take(
            ByteString.utf8("referral emails " + mailbox).sha256(),
            EMAILED_PER_DAY,
            Duration.ofDays(1).dividedBy(EMAILED_PER_DAY))
        .isEmpty();
  }

  /** Takes the random end of an id, as in R-7K3M-Q9XD. */
  static String newReference(Instant now) {
    return Ids.next(now).toUpperCase(Locale.ROOT).replaceFirst(".*(.{4})(.{4})", "R-$1-$2");
  }

  private RollbackException unavailable() {
    return RollbackException.refused(
        Reason.integrity(
                PublicReferralService.SENDING, "This form cannot take your referral at the moment.")
            .withRemedy(otherWay() + " Or keep this page open and try again later."));
  }
}
