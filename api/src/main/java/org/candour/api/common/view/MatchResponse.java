package org.candour.api.common.view;

import java.util.Optional;
import org.candour.application.common.identifiers.IdentifierKind;
import org.candour.application.common.identifiers.IdentifierMatch;
import org.candour.document.read.inspect.TextLocation;

/** A detail of a case that the name check found. */
public record MatchResponse(
    IdentifierKind kind,
    TextLocation location,
    Optional<Integer> page,
    String before,
    String found,
    String after) {
  public static MatchResponse of(IdentifierMatch match) {
    return new MatchResponse(
        match.kind(), match.location(), match.page(), match.before(), match.found(), match.after());
  }
}
