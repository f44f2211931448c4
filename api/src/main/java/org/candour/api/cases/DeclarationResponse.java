package org.candour.api.cases;

import java.util.List;
import org.candour.api.common.json.JsonResponse;

/**
 * What a user is shown before declaring their interests in a case.
 *
 * @param names the subject and their family
 */
public record DeclarationResponse(List<String> names) implements JsonResponse {}
