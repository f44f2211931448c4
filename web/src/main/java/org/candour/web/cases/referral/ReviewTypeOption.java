package org.candour.web.cases.referral;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.request.Caller;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Urls;

/** A review type that can be referred for, and who may refer. */
public record ReviewTypeOption(
    String name,
    String href,
    String description,
    String referrers,
    String rule,
    String cites,
    boolean alreadyOpened) {
  /** Lists the types for a new case. Audits and courses start under Business instead. */
  static List<ReviewTypeOption> of(Caller caller, String address) {
    return caller.framework().caseTypes().stream()
        .filter(type -> !type.isAssurance())
        .map(type -> of(type, address, false))
        .toList();
  }

  /** Lists the review types, marking those that the case already has. */
  static List<ReviewTypeOption> of(Caller caller, String address, Set<String> had) {
    return caller.framework().offeredCaseTypes().stream()
        .map(t -> of(t, address, had.contains(t.id())))
        .toList();
  }

  private static String cutOffNote(ReviewType type) {
    return type.until()
        .map(day -> " Referrals are not accepted after " + LondonTime.format(day) + ".")
        .orElse("");
  }

  private static ReviewTypeOption of(ReviewType type, String address, boolean had) {
    String by =
        type.referral().by().stream().map(Owner::name).distinct().collect(Collectors.joining(", "));
    return new ReviewTypeOption(
        type.name(),
        address + Urls.of(type.id()),
        type.rule().text() + cutOffNote(type),
        by.isEmpty() ? "anyone who works for a partner agency" : by,
        type.rule().id().value(),
        type.rule().cites().displayText(),
        had);
  }
}
