package org.candour.api.common.json;

import org.candour.proof.ByteString;

/** A response that has already been serialised for the client's API version. */
public record SerialisedResponse(ByteString json) implements JsonResponse {}
