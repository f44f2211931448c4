package org.candour.api.cases.files;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.files.FileOrigin;
import org.candour.application.cases.files.FileView;
import org.candour.document.read.text.HiddenKind;
import org.candour.domain.journal.ReviewStepKey;

/**
 * An attached file.
 *
 * @param place the sequence number of the entry that attached it, used to replace or erase it
 * @param name absent after erasure, like the hash
 * @param earlier previous versions, newest first
 */
public record AttachmentResponse(
    String file,
    long place,
    FileView.State state,
    Optional<Boolean> unreadable,
    Optional<List<HiddenContentResponse>> hiddenContent,
    Optional<Boolean> copy,
    Optional<String> name,
    String type,
    long length,
    Optional<String> sha256,
    Optional<String> review,
    Optional<String> step,
    Optional<String> agency,
    String by,
    Instant attached,
    Optional<String> sentBy,
    Optional<LocalDate> sentOn,
    List<AttachmentResponse> earlier)
    implements JsonResponse {

  /** One kind of content that the file holds and does not show. */
  public record HiddenContentResponse(HiddenKind kind, String says, boolean stopsPublication) {
    static HiddenContentResponse of(HiddenKind kind) {
      return new HiddenContentResponse(kind, kind.describe(), kind.stopsPublication());
    }
  }

  public static AttachmentResponse of(FileView view) {
    return new AttachmentResponse(
        view.id(),
        view.sequence(),
        view.state(),
        view.unreadable() ? Optional.of(true) : Optional.empty(),
        Optional.of(view.hidden().kinds().stream().sorted().map(HiddenContentResponse::of).toList())
            .filter(found -> !found.isEmpty()),
        view.hidden().givesCopy() ? Optional.of(true) : Optional.empty(),
        Optional.of(view.name()).filter(name -> !name.isEmpty()),
        view.file().type(),
        view.file().length(),
        Optional.of(view.hash()).filter(hash -> !hash.isEmpty()),
        view.of().map(ReviewStepKey::review),
        view.of().map(ReviewStepKey::step),
        view.agency(),
        view.by(),
        view.attached(),
        view.origin().map(FileOrigin::sender),
        view.origin().map(FileOrigin::day),
        view.earlier().stream().map(AttachmentResponse::of).toList());
  }
}
