package org.candour.application.assurance.evidence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.disclosure.DisclosureCheck;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.disclosure.SharedTexts;
import org.candour.application.common.identifiers.IdentifierKind;
import org.candour.application.common.request.FileTexts;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.files.FileText;
import org.candour.document.read.text.HiddenKind;

/**
 * Passes one review's texts and files through the name check. They are leaving the partnership, so
 * a reason that their author gave does not count, and a match in a case that is closed to the
 * reader does.
 */
final class EvidenceCheck {
  /** Takes the place of a text that matches. */
  static final String LEFT_OUT = "[Left out: it may identify a person]";

  /** Files are searched together, which is faster, but only this many characters at a time. */
  private static final int BATCH_LENGTH = 200_000;

  private static final int MAX_QUOTED = 5;

  private final RequestContext request;
  private final FileTexts fileTexts;
  private final SearchScope scope;
  private final DisclosureCheck check;

  /** A review that may leave the partnership, and the texts that were taken out of it. */
  record Result(ReviewEvidence review, List<Evidence.Omission> omissions) {}

  private record Read(EvidenceFile file, String text, boolean whole) {}

  /** Creates the check for a review whose texts come from these cases. */
  EvidenceCheck(
      RequestContext request,
      FileTexts fileTexts,
      List<CaseRow> cases,
      DisclosureCheck.Prepared others) {
    this.request = request;
    this.fileTexts = fileTexts;
    this.scope = SharedTexts.scopeOutsidePartnership(request, cases);
    this.check = new DisclosureCheck(request, others);
  }

  Result pass(ReviewEvidence review) {
    Set<String> typed = new LinkedHashSet<>();
    review.map(
        text -> {
          typed.add(text);
          return text;
        },
        UnaryOperator.identity());
    review.files().forEach(file -> typed.add(file.file().name()));
    Map<String, DisclosureCheck.Matches> matched = matchesIn(List.copyOf(typed));
    Map<String, EvidenceFile> files = checkFiles(review.files().toList(), matched);
    Set<Evidence.Omission> omissions = new LinkedHashSet<>();
    ReviewEvidence passed =
        review.map(
            text -> {
              DisclosureCheck.Matches matches = matched.get(text);
              if (matches == null) {
                return text;
              }
              omissions.add(new Evidence.Omission(review.reference(), text, words(matches, text)));
              return LEFT_OUT;
            },
            file -> files.getOrDefault(file.id(), file));
    return new Result(passed, List.copyOf(omissions));
  }

  /** Returns the matches of each text that has any. */
  private Map<String, DisclosureCheck.Matches> matchesIn(List<String> texts) {
    Map<String, DisclosureCheck.Matches> matched = new HashMap<>();
    List<DisclosureCheck.Matches> results = check.search(texts, scope);
    for (int i = 0; i < texts.size(); i++) {
      if (!results.get(i).isEmpty() || results.get(i).restricted()) {
        matched.put(texts.get(i), results.get(i));
      }
    }
    return matched;
  }

  private Map<String, EvidenceFile> checkFiles(
      List<EvidenceFile> files, Map<String, DisclosureCheck.Matches> inNames) {
    Map<String, EvidenceFile> checked = new HashMap<>();
    Iterator<EvidenceFile> unchecked =
        files.stream().filter(file -> file.check() == EvidenceFile.Check.NOT_READ_YET).iterator();
    while (unchecked.hasNext()) {
      List<Read> batch = new ArrayList<>();
      for (int length = 0; length < BATCH_LENGTH && unchecked.hasNext(); ) {
        Read read = read(unchecked.next());
        batch.add(read);
        length += read.text().length();
      }
      Map<String, DisclosureCheck.Matches> inTexts =
          matchesIn(batch.stream().map(Read::text).toList());
      for (Read read : batch) {
        checked.put(
            read.file().id(),
            checked(
                read,
                Optional.ofNullable(inNames.get(read.file().file().name())),
                Optional.ofNullable(inTexts.get(read.text()))));
      }
    }
    return checked;
  }

  /** A file that has yet to be indexed has no text at all. */
  private Read read(EvidenceFile file) {
    Optional<String> text = fileTexts.of(request, file.id());
    FileText parts = FileText.parse(text.orElse(""));
    return new Read(
        file,
        text.orElse(""),
        !parts.onPages().isBlank()
            && !parts.isCutOff()
            && !file.file().unreadable()
            && !file.file().hidden().kinds().contains(HiddenKind.UNREAD));
  }

  private static EvidenceFile checked(
      Read read,
      Optional<DisclosureCheck.Matches> inName,
      Optional<DisclosureCheck.Matches> inText) {
    FileView file = read.file().file();
    EvidenceFile.Check result;
    if (Stream.concat(inName.stream(), inText.stream()).anyMatch(EvidenceCheck::isRestricted)) {
      result = EvidenceFile.Check.RESTRICTED;
    } else if (inName.isPresent() || inText.isPresent()) {
      result = EvidenceFile.Check.MATCHED;
    } else if (read.text().isEmpty()) {
      result = EvidenceFile.Check.NOT_READ_YET;
    } else {
      result = read.whole() ? EvidenceFile.Check.PASSED : EvidenceFile.Check.UNREADABLE;
    }
    List<String> words = new ArrayList<>();
    if (result == EvidenceFile.Check.MATCHED) {
      inName.ifPresent(matches -> words.addAll(words(matches, file.name())));
      // The words may be among those that the file hides from this reader.
      inText
          .filter(matches -> !file.hidden().givesCopy())
          .ifPresent(matches -> words.addAll(words(matches, read.text())));
    }
    return new EvidenceFile(
        read.file().inCase(),
        file,
        result,
        Optional.of(file.name())
            .filter(name -> inName.isEmpty() && result != EvidenceFile.Check.RESTRICTED),
        words.stream().distinct().toList());
  }

  private static boolean isRestricted(DisclosureCheck.Matches matches) {
    return matches.restricted()
        || Stream.concat(
                matches.shown().stream(), matches.closed().values().stream().flatMap(List::stream))
            .anyMatch(hit -> hit.kind() == IdentifierKind.RESTRICTED);
  }

  private static List<String> words(DisclosureCheck.Matches matches, String text) {
    return matches.shown().stream().map(hit -> hit.in(text)).distinct().limit(MAX_QUOTED).toList();
  }
}
