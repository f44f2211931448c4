package org.candour.application.common.identifiers;

import java.util.Optional;
import org.candour.document.read.inspect.TextLocation;

/**
 * A detail of the case that was found in a release.
 *
 * @param found the text as it is written there
 * @param before the words that lead up to it
 */
public record IdentifierMatch(
    IdentifierKind kind,
    TextLocation location,
    Optional<Integer> page,
    String before,
    String found,
    String after) {}
