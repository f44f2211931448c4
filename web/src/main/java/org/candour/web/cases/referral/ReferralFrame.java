package org.candour.web.cases.referral;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.files.FileSize;
import org.candour.application.cases.files.ReferralFileStore;
import org.candour.application.cases.referral.ReferralDraft;
import org.candour.domain.rule.Plural;

/**
 * What every page of one draft shows.
 *
 * @param inCase whether it opens another review in a case, where files are added afterwards
 * @param url the draft's URL, below which its pages are
 * @param policy the version of the policy in force
 * @param kept how long unsent answers are kept
 * @param largestFile in bytes
 * @param afterChoice whether a choice of review type came first. If not, the first section is the
 *     start
 * @param guidance what a visitor is told at the start
 */
public record ReferralFrame(
    boolean signedIn,
    boolean inCase,
    String url,
    String type,
    String policy,
    String kept,
    List<File> files,
    long largestFile,
    boolean afterChoice,
    Optional<PublicReferralPages.Guidance> guidance) {
  /** A file that is held with the draft. */
  public record File(String id, String name, String size) {}

  public String uploaded() {
    return (files.isEmpty() ? "No files" : Plural.count(files.size(), "file")) + " uploaded";
  }

  public boolean takesFile() {
    return files.size() < ReferralFileStore.MAX_FILES;
  }

  public String fileHint() {
    return "Up to "
        + ReferralFileStore.MAX_FILES
        + " files of "
        + FileSize.format(largestFile)
        + " each, such as Word or PDF. Upload one at a time";
  }

  static List<File> filesOf(ReferralDraft draft) {
    return Stream.concat(
            draft.files().stream()
                .map(
                    file ->
                        new File(
                            file.stored().id(),
                            file.name(),
                            FileSize.format(file.stored().length()))),
            draft.lostFiles().stream()
                .map(
                    file ->
                        new File(
                            file.stored().id(),
                            file.name(),
                            "no longer held. Remove it, then upload it again")))
        .toList();
  }
}
