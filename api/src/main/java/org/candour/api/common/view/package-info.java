/**
 * Response records shared by several API endpoints, mirroring the engine's results field by field.
 * May depend on the platform core and on the API's JSON and error handling.
 */
@NullMarked
package org.candour.api.common.view;

import org.jspecify.annotations.NullMarked;
