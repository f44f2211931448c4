package org.candour.engine.text;

import java.util.ArrayList;
import java.util.List;
import org.candour.domain.journal.ProtectionEvent;
import org.candour.domain.journal.ProtectionEvent.ProtectionCarried;
import org.candour.domain.journal.ProtectionEvent.ProtectionReviewed;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.WarnedAddresses;

/**
 * Describes what was protected, and why. It never names the record that a copy came from, because
 * the reader may be unable to open it.
 */
record ProtectionEntryFormatter(CaseNames names) {
  EntryText text(ProtectionEvent event) {
    if (event instanceof ProtectionCarried copy) {
      return copied(copy);
    }
    if (event instanceof ProtectionReviewed reviewed) {
      return EntryText.of(
          switch (reviewed.decision()) {
            case KEEP -> "Protection checked and kept";
            case LIFT -> "Protection lifted";
            case ALLOW -> "Withheld words allowed";
            case CHECK_AGAIN -> "Copy to be checked again, because its source has ended";
          },
          "It concerns " + subject(reviewed.protection()) + ".");
    }
    return recorded((ProtectionsRecorded) event);
  }

  private EntryText copied(ProtectionCarried copy) {
    return EntryText.of(
        "Copied from another record: " + subject(copy.protection()),
        switch (copy.ground()) {
          case SAME_PERSON -> "Both records name the same person.";
          case SAME_HOUSE -> "Both records give the same house.";
          case LINK -> "The two cases are linked.";
        });
  }

  private String subject(ProtectionKey protection) {
    return switch (protection.type()) {
      case ADDRESS, HOUSE -> "a hidden address";
      case DO_NOT_CONTACT -> "a “Do not contact” mark";
      case SAFETY_WARNING -> "a safety warning";
      case RESTRICTED_ANSWER -> "a restricted answer";
      case RESTRICTED_FILE -> "a restricted file";
      case QUOTATION -> "restricted words";
      case CONFLICT -> "a conflict of interest for " + names.person(new PersonId(protection.id()));
    };
  }

  /** It does not say which address is hidden, which would tell its author that it is unsafe. */
  private static EntryText recorded(ProtectionsRecorded recorded) {
    List<String> reasons = new ArrayList<>();
    for (var address : recorded.addresses()) {
      reasons.add(
          address.member().equals(WarnedAddresses.IN_ANOTHER_CASE)
              ? "An address is hidden because another case hides it."
              : "An address is hidden because someone could be in danger if it were known.");
    }
    for (var words : recorded.quotations()) {
      reasons.add(
          words.source().equals(RestrictedContent.ELSEWHERE)
              ? "Words are withheld because another record protects them."
              : "Words are withheld wherever they repeat a restricted answer or a hidden address.");
    }
    if (!recorded.files().isEmpty()) {
      reasons.add("A file is withheld because it repeats what is restricted.");
    }
    return EntryText.of(
        recorded.addresses().isEmpty() ? "Protected information withheld" : "Address hidden",
        reasons.stream().distinct().toArray(String[]::new));
  }
}
