"""What people read."""
import json
from pathlib import Path

from custom_components.larder.config_flow import ERRORS

ROOT = Path(__file__).resolve().parents[2]
TRANSLATIONS = ROOT / "Services/HomeAssistant/custom_components/larder/translations"


def test_every_language_has_every_text():
    def keys(texts: dict, path: str = "") -> set[str]:
        return {key for name, text in texts.items()
                for key in (keys(text, f"{path}{name}.") if isinstance(text, dict) else [path + name])}

    english, *others = [json.loads((TRANSLATIONS / f"{language}.json").read_text()) for language in ("en", "de", "pt", "ar")]
    assert all(keys(texts) == keys(english) for texts in others)
    assert set(ERRORS.values()) | {"cannot_connect"} == set(english["config"]["error"])
