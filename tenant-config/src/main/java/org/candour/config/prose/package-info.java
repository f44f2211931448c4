/**
 * Renders a framework in plain English, as the engine understands it, with the rule behind each
 * sentence. Depends only on the platform core. Names come from the framework, and each sealed type
 * describes itself, so the compiler requires wording for any new kind of rule.
 */
@NullMarked
package org.candour.config.prose;

import org.jspecify.annotations.NullMarked;
