package org.candour.api.common.json;

/**
 * Marks a top-level JSON response. JAX-RS picks the writer with the most specific type, so this
 * makes it prefer ours to the server's catch-all binding.
 */
public interface JsonResponse {}
