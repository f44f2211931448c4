package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Agency;
import org.candour.domain.form.FieldKind;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;

/**
 * Applies the policy on who may refer to a person without an account. Their agency is all that is
 * known of them, so they hold no post or seat.
 */
public record PublicReferralRules(Framework framework) {
  /** Answers of these kinds name the partnership's own people or cases. */
  private static final Set<FieldKind> INTERNAL = Set.of(FieldKind.PERSON, FieldKind.CASES);

  /** Returns the types that the public form offers on a day: reviews first, then notices. */
  public List<ReviewType> types(LocalDate day) {
    return framework.caseTypes().stream()
        .filter(type -> !type.isAssurance() && type.until().filter(day::isAfter).isEmpty())
        .filter(type -> !type.isEscalation())
        .filter(type -> !agencies(type).isEmpty())
        .filter(
            type ->
                type.referral().askedQuestions().stream()
                    .noneMatch(question -> INTERNAL.contains(question.field().kind())))
        .sorted(Comparator.comparing(ReviewType::isDeathNotice))
        .toList();
  }

  /** Leaves out the directory, because a school or surgery is often added to it for a case. */
  public List<Agency> agencies(ReviewType type) {
    return framework.policyAgencies().stream()
        .filter(agency -> refusal(type, agency.id()).isEmpty())
        .toList();
  }

  /** Returns why an agency may not refer. An unlisted organisation has an empty id. */
  public Optional<Reason> refusal(ReviewType type, String agency) {
    List<Owner> allowed = type.referral().by();
    if (allowed.isEmpty() || allowed.stream().anyMatch(owner -> includes(owner, agency))) {
      return Optional.empty();
    }
    return Optional.of(ReferralValidator.notPermitted(type).about("agency"));
  }

  private boolean includes(Owner owner, String agency) {
    if (owner instanceof Owner.AgencyTagged tagged) {
      return framework.register().tagsOf(agency).contains(tagged.tag());
    }
    if (owner instanceof Owner.EveryAgency every) {
      return every.asked(Set.of(), framework.register()).contains(agency);
    }
    return owner instanceof Owner.OfAgency named && named.agency().equals(agency);
  }
}
